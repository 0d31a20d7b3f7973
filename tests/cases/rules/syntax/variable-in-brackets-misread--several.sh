# One fix quotes each whole item of the line that has a variable, and leaves the comment alone.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    command: [serve, --url=http://web:${PORT:-80}/, "a, b", --tags ${TAGS:-a,b}] # as in staging
END
run check stack.yml --format json; holds 'len(errors) == 1'
run check stack.yml --fix --unsafe-fixes; exits 0
expected="[serve, '--url=http://web:\${PORT:-80}/', \"a, b\", '--tags \${TAGS:-a,b}'] # as in staging"
grep -qF "$expected" stack.yml || fail "the items have changed: $(cat stack.yml)"
