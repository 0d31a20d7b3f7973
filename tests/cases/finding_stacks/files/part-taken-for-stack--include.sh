# Included files are checked as parts of their stack, at any depth.
. "$LIB/lib.sh"
echo 'docker compose -f compose.yml config | sed "/^name:/d" | docker stack deploy -c - shop' | put deploy.sh
printf 'include:\n  - path: [web/stack.yml]\nnetworks:\n  front: {driver: overlay}\n' | put compose.yml
for name in web api; do
    put $name/stack.yml <<END
services:
  $name:
    image: example/$name:1.4
    networks: [front]
    deploy: {placement: {constraints: [node.role == worker]}}
END
done
echo 'include: [../api/stack.yml]' >> web/stack.yml
commit
run check --format json; exits 0; holds 'len(report["stacks"]) == 1'
run check api/stack.yml; exits 0
sed -i s/front/frnt/ api/stack.yml; git add -A
hook api/stack.yml; exits 1; says frnt
