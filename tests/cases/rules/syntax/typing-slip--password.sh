# The line with a slip can have a password. No report repeats it, and a fix keeps its value.
. "$LIB/lib.sh"
stack() { printf '%s\n' 'services:' '  web:' '    image: example/web:1.4' '    environment:' "$@" > stack.yml; }
hides() {
    for format in human json; do
        run check stack.yml --format "$format"; exits 1; says "$1"; lacks Kx9vTq27LmWz
    done
}

stack '      DB_PASSWORD Kx9vTq27LmWz'; hides 'colon is missing'
stack '      DB_PASSWORD=Kx9vTq27LmWz' '      TZ: UTC'; hides 'colon instead of'
stack '      - TZ=UTC' '      DB_PASSWORD=Kx9vTq27LmWz'; hides 'dash is missing'
stack '      - TZ=UTC' '      -DB_PASSWORD=Kx9vTq27LmWz'; hides 'missing after the dash'
stack '      - TZ=UTC' '       - DB_PASSWORD=Kx9vTq27LmWz'; hides 'indented too far'

stack '      TZ: UTC' '      COLOR=#336699' '      BANNER='
run check stack.yml --fix --unsafe-fixes; exits 0
grep -qF "COLOR: '#336699'" stack.yml || fail "the color is lost: $(cat stack.yml)"
grep -qF "BANNER: ''" stack.yml || fail "the empty value is lost: $(cat stack.yml)"
