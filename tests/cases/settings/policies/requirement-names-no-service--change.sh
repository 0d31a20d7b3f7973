# The hook and `diff` warn in the commit that renames the service, and not in later ones.
. "$LIB/lib.sh"
echo 'services: {storefront: {image: "example/web:1.4", deploy: {replicas: 3}}}' | put stack.yml
echo 'docker stack deploy --prune -c stack.yml shop' | put deploy.sh
printf '[plan.min-available]\nshop_storefront = 2\n' | put swarm-plan.toml
commit
run check --fail-on warning; exits 0
sed -i s/storefront/web/ stack.yml; git add -A
hook stack.yml; says 'shop_storefront.*swarm-plan.toml:2'
run diff HEAD; says 'shop_storefront.*swarm-plan.toml:2'
commit
run check --fail-on warning; exits 1; says 'swarm-plan.toml:2:1'
sed -i s/1.4/1.5/ stack.yml; git add -A
hook stack.yml; verdict ✓
