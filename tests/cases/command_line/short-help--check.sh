# `check -h` fits on one screen. The rare options are in `--help`.
. "$LIB/lib.sh"
for width in 80 100; do
    COLUMNS=$width run check -h; exits 0; says '--fix'; says '--new'; says '--fail-on'; says '--show'; says 'check --help'
    [ "$(wc -l <<< "$out")" -le 40 ] || fail "more than 40 lines of $width columns"
done
run check --help
for option in baseline changed color context images preset resolve-image select settings show-secrets unsafe-fixes; do
    says "--$option"
done
