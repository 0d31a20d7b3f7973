# The new tasks fit, but not next to the old one. That shows only on the way from the old swarm, however many stacks change.
. "$LIB/lib.sh"
for at in $(seq 18); do
    echo "services: {web: {image: 'example/web:1.0'}}" | put "app$at/stack.yml"
    echo "docker stack deploy -c app$at/stack.yml app$at" >> deploy.sh
done
big() { echo "services: {web: {image: 'example/web:1.0', deploy: {update_config: {order: $1}, resources: {reservations: {memory: $2}}}}}" > app9/stack.yml; }
echo 'nodes: {m: {role: manager, memory: 4GiB}}' > nodes.yml
big stop-first 3500M
commit
big start-first 1G
sed -i 's/:1.0/:1.1/' app*/stack.yml
git add -A
run check --new; says app9; lacks '✓'
run diff --git HEAD; exits 1; says 'cannot finish'
