# Docker only appends the constraints of a downloaded override, so this one stays invalid. Compose, or a program that gets
# the files first, can replace it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", networks: [front], deploy: {placement: {constraints: [node.role = manager]}}}}' | put stack.yml
download='curl -o site.yml https://files.example.org/site.yml'
printf '%s\ndocker stack deploy -c stack.yml -c site.yml shop\n' "$download" | put deploy.sh
commit
run check --format json; holds '[it["rule"] for it in errors] == ["invalid-constraint"]'

run add -c stack.yml --rewritten-by expand.py shop
run check --format json; checked stack.yml; holds 'not errors'

rm swarm-plan.toml
printf '%s\ndocker compose -f stack.yml -f site.yml config | sed "/^name:/d" | docker stack deploy -c - shop\n' "$download" | put deploy.sh
run check --format json; checked stack.yml; holds 'not errors'
