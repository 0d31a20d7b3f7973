# Two files with the same service are alternatives if nothing deploys them, even on known nodes.
. "$LIB/lib.sh"
for name in wiki idea; do
    put "stacks/$name.yml" <<'END'
services:
  pages:
    image: example/wiki:1.4
    ports: ["8080:80"]
    deploy: {placement: {constraints: [node.role == manager]}}
END
done
echo 'nodes: {m1: {role: manager, memory: 8GiB}}' > nodes.yml
commit
run check --format json; holds 'len(report["stacks"]) == 2 and not errors + warnings'

printf 'docker stack deploy -c stacks/%s.yml %s\n' wiki wiki idea idea > deploy.sh
run check --format json; holds '[it["rule"] for it in errors] == ["port-held-by-another-service"]'
