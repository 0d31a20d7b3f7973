# Beyond the limit on env files, each report names it and has no ✓. A stack that a new one pushes out is not called removed.
. "$LIB/customers.sh"
customers 1000
sourcing_script <<'END'
docker stack deploy -c stack.yml "$1"
END
commit
run check; verdict ✓; lacks 'stops at'

cp customers/shop0001.env customers/bakery.env
git add -A
run check; verdict '?'; says 'deploy.sh .swarm-plan stops at 1000 env files'
run diff HEAD; exits 0; verdict not ✓; says 'stops at 1000 env files'; lacks 'stack rm|no file deploys|shop1000'
hook; verdict not ✓; says 'stops at 1000 env files'; lacks 'shop1000'
