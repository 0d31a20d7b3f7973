# `init` offers every skipped file that has Swarm's keys, whatever its path suggests.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for folder in tests/servers examples archive; do
    printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {placement: {constraints: [node.role == worker]}}\n' | put $folder/reports.yml
done
commit
run init; exits 0
[ "$(grep -c 'reports.yml' swarm-plan.toml)" = 3 ] || fail "$(cat swarm-plan.toml)"
