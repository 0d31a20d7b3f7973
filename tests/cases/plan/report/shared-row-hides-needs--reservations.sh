# Services that reserve different amounts each show their own.
. "$LIB/lib.sh"
echo 'services:' > stack.yml
for number in $(seq 14); do
    echo "  app$number: {image: 'app:1', deploy: {resources: {reservations: {memory: ${number}0M}}}}" >> stack.yml
done
run plan -c stack.yml; says 'app1 1 10 MiB'; says 'app14 1 140'
