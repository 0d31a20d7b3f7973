# The places of an error in many stacks are wrapped, also in a pipe.
. "$LIB/lib.sh"
for number in $(seq 30); do
    printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replica: 2}\n' | put site$number/stack.yml
done
run check; exits 1; says 'site30/stack.yml:4'; says '30 errors in 30 stacks'
! grep -qE '^.{130}' <<< "$out" || fail 'a line is too long'
