# The finding is on the line that is out of place, and its unsafe fix makes separate items.
. "$LIB/lib.sh"
stack() { printf '%s\n' 'services:' '  web:' '    image: example/web:1.4' "    $1:" "${@:2}"; }
finds() {
    run check stack.yml --format json
    holds "[(it['rule'], it['range']['start']['line']) for it in errors + warnings] == [('$1', $2)]"
    run check stack.yml --fix; says 'fixed nothing'
    run check stack.yml --fix --unsafe-fixes; exits 0
    diff <(stack "${@:3}") stack.yml || fail 'the list is not restored'
}

stack environment '      - A=1' '        - B=2' '        - C=3' > stack.yml
finds list-item-joined 6 environment '      - A=1' '      - B=2' '      - C=3'
stack environment '     - A=1' '      - B=2' '      - C=3' > stack.yml
finds list-item-joined 5 environment '      - A=1' '      - B=2' '      - C=3'
stack command '      serve' '      - --debug' > stack.yml
finds list-item-joined 5 command '      - serve' '      - --debug'

# If Docker rejects the joined value, that error names the cause, and there is no warning.
stack ports '      - 80:80' '       - 443:443' > stack.yml
finds port-syntax 6 ports '      - 80:80' '      - 443:443'
