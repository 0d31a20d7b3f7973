# The error about a renamed file names the entry's `remove`. `add` replaces that entry, and keeps its other keys.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put base.yml
for stage in staging prod; do echo 'services: {web: {deploy: {replicas: 2}}}' | put $stage.yml; done
commit
run add -c base.yml -c staging.yml shop
run add -c base.yml -c prod.yml --prune shop; says 'staging.yml. is still there'; lacks remove
git mv base.yml common.yml
attempt check; exits 2; says '`swarm-plan remove -c base.yml -c staging.yml shop`'

run add -c common.yml -c prod.yml shop; says 'Replaced.*"base.yml", "prod.yml"'
run remove -c base.yml -c staging.yml shop
grep -q 'prune = true' swarm-plan.toml || fail "a key is lost"
run check --format json; holds '[it["files"] for it in report["stacks"]] == [["common.yml", "prod.yml"]]'
