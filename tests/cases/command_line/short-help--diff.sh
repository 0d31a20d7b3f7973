# `diff -h` fits on one screen. The rare options are in `--help`.
. "$LIB/lib.sh"
for width in 80 100; do
    COLUMNS=$width run diff -h; exits 0; says 'revision'; says 'diff --help'
    [ "$(wc -l <<< "$out")" -le 40 ] || fail "more than 40 lines of $width columns"
done
run diff --help; says '--snapshot'; says '--git'; says 'swarm-plan diff main'
