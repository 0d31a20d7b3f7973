# A bracket is closed before a comment too. If a `#` might belong to the value, there is no fix.
. "$LIB/lib.sh"
becomes() {
    printf '%s\n' 'services:' '  web:' "    command: $1" '    image: example/web:1.4' > stack.yml
    run check stack.yml; exits 1; says 'not closed|is missing'
    run check stack.yml --fix --unsafe-fixes
    [ "$(sed -n 3p stack.yml)" = "    command: $2" ] || fail "$1 becomes $(sed -n 3p stack.yml)"
}

becomes '[serve, now # for good' '[serve, now] # for good'
becomes '[serve, "now] # for good' '[serve, "now"] # for good'
becomes "'serve now  # for good" "'serve now'  # for good"
becomes '"serve room #5' '"serve room #5'
