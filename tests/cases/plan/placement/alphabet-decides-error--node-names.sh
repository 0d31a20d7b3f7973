# The order of the stacks is known, so only the choice between equal nodes decides.
. "$LIB/placement.sh"
{ echo services:; service api 4G; } > shop.yml
{ echo services:; search; } > wiki.yml
printf 'docker stack deploy -c %s.yml %s\n' shop shop wiki wiki > deploy.sh
nodes a b; only_warns
nodes b a; only_warns

printf 'docker stack deploy -c %s.yml %s\n' wiki wiki shop shop > deploy.sh
run check; exits 0; lacks placement-order-dependent
