# Services that reserve different amounts share a row, which must not claim that they need nothing.
. "$LIB/lib.sh"
echo 'services:' > stack.yml
for number in $(seq 14); do
    echo "  app$number: {image: 'app:1', deploy: {resources: {reservations: {memory: ${number}0M}}}}" >> stack.yml
done
run plan -c stack.yml; says 'and 13 more 1 varies \(use -v\)'
run plan -c stack.yml -v; says 'app14 1 140'
