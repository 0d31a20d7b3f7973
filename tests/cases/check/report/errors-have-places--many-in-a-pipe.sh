# An error in many stacks has one short block. The verdict names three rejected stacks, and `-v` each place.
. "$LIB/lib.sh"
for number in $(seq 30); do
    printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replica: 2}\n' | put site$number/stack.yml
done
run check; exits 1; says 'and 25 more'; says '30 errors in 30 stacks; Docker will reject site1, site10, site11 and 27 more'
[ "$(wc -l <<< "$out")" -le 20 ] || fail 'more than 20 lines'
run check -v; says 'site30/stack.yml:4'
