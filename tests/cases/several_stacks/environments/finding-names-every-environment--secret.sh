# Both swarms lack a new secret. One finding names both environments, and its help creates the secret in each swarm.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker --context staging stack deploy -c stack.yml -c stack.staging.yml shop
docker --context production stack deploy -c stack.yml -c stack.production.yml shop
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    secrets: [key]
secrets:
  key: {external: true, name: key_v1}
END
put stack.staging.yml <<< "services: {web: {deploy: {replicas: 1}}}"
put stack.production.yml <<< "services: {web: {deploy: {replicas: 3}}}"
put nodes.yml <<< "{nodes: {alder: {role: manager}}, secrets: [key_v1]}"
commit
sed -i s/key_v1/key_v2/ stack.yml
for command in check "check --new --changed" "diff HEAD"; do
    # shellcheck disable=SC2086
    run $command; exits 1; once "does not exist"; says 'shop \(production and staging\)'; lacks stack.staging.yml
    says 'docker --context staging secret create key_v2'; says 'docker --context production secret create key_v2'
done
run check --format json
holds "[(len(it['stacks']), it['help'].count('secret create')) for it in report['findings'] if it['severity'] == 'error'] == [(2, 2)]"

# Each swarm has its own nodes.
git checkout -q stack.yml
put nodes.staging.yml <<< "{nodes: {tryout: {role: manager}}}"
sed -i 's/^    secrets: .*/    deploy: {placement: {constraints: [node.labels.disk == ssd]}}/' stack.yml
run check; says 'context staging node update[^`]* tryout'; says 'context production node update[^`]* alder'
