# Only one order of the stacks fits. That is an error if a script deploys them in the other order.
. "$LIB/placement.sh"
nodes a b
{ echo services:; service api 3G; service web 3G; } > shop.yml
{ echo services:; search; } > wiki.yml
echo 'docker stack deploy -c shop.yml shop' > deploy-shop.sh
echo 'docker stack deploy -c wiki.yml wiki' > deploy-wiki.sh
only_warns

cat deploy-*.sh > deploy.sh; rm deploy-*.sh
run check; exits 1; says 'do not fit in any order'
run plan; exits 1; says 'do not fit in any order'
