# Each form of the name is found, also with `prod` for `production`. Another tool's file is skipped, and a nearer nodes.yml wins.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c shop/stack.yml -c shop/stack.production.yml shop"
put shop/stack.yml <<< "services: {web: {image: 'example/web:1.4'}}"
put shop/stack.production.yml <<< "services: {web: {deploy: {replicas: 3}}}"
inventory() { printf 'nodes:\n  %s: {role: manager}\n' "$1"; }
inventory common > nodes.yml
inventory tryout > nodes.staging.yml
commit
for name in nodes.production.yml nodes-prod.yml production-nodes.yaml; do
    inventory alder > "$name"
    run plan; says alder; lacks 'common|tryout'
    rm "$name"
done
printf 'all:\n  hosts: {alder: }\n' > nodes.production.yml
run plan; says common; lacks alder
inventory alder > nodes.production.yml
inventory nearest > shop/nodes.yml
run plan; says nearest; lacks alder
