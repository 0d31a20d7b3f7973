# A date is an error wherever the client wants a string, and only if that client can be 29.8 or later.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-reviewed: 2024-03-01
services:
  api:
    image: example/api:1.4
    volumes: [data:/data]
volumes:
  data: {labels: {created: 2024-03-01T10:00:00Z}}
END
commit
run check --format json; holds 'len(errors) == 1 and not warnings'
run plan; exits 1; says reject
for version in 29 29.8 29.10.2; do
    run check --docker "$version"; exits 1; says 'stack\.yml:7'
done
run check --docker 29.7; exits 0

echo 'nodes: {m1: {role: manager, engine: 29.7.2}}' > nodes.yml
run check; exits 0
sed -i s/29.7.2/29.10.0/ nodes.yml
run check; exits 1
for setting in 'docker = "29.7"' 'deployed-with = "portainer"'; do
    echo "$setting" > swarm-plan.toml
    run check; exits 0; says 'stack\.yml'
done

rm swarm-plan.toml
run check --fix --unsafe-fixes; exits 0
grep -q '"2024-03-01T10:00:00Z"' stack.yml
