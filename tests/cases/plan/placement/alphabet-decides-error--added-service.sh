# The new service fits unless `api` happens to run on its node, which the files do not tell.
. "$LIB/placement.sh"
nodes a b
{ echo services:; service api 4G; } > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
search >> stack.yml
run diff HEAD; exits 0; says 'might stay pending'
git add -A; hook stack.yml; exits 0; says placement-order-dependent; lacks unplaceable-task
