# A base that Docker accepts can be an environment of its own, so its entry stays, and `add` says so.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put base.yml
echo 'services: {web: {deploy: {replicas: 2}}}' | put prod.yml
commit
run add -c base.yml shop
run add -c base.yml -c prod.yml shop; lacks 'Replaced|remove'; says 'base.yml. is still there'
attempt remove shop; exits 2; says 'remove -c base.yml shop swarm-plan remove -c base.yml -c prod.yml shop'
attempt remove prod.yml; exits 2; says '`swarm-plan remove -c base.yml -c prod.yml shop`'
run check --format json; holds 'len(report["stacks"]) == 2'
