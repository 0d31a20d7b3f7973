# An option starts with dashes of its own. The fix keeps them, whether the dash of its item or the space is missing.
. "$LIB/lib.sh"
restores() {
    printf '%s\n' 'services:' '  web:' '    image: example/web:1.4' '    command:' "      - $1" "      $2" > stack.yml
    run check stack.yml --fix --unsafe-fixes; exits 0; says 'fixed 1 problem'
    [ "$(tail -n 1 stack.yml)" = "      - $3" ] || fail "$2 becomes $(tail -n 1 stack.yml)"
}

restores --quiet --port=80 --port=80
restores --quiet ---port=80 --port=80
restores -quiet --port=80 -port=80
restores sh -c -c
restores sh --c -c
