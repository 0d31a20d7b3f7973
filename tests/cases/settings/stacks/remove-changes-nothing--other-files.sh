# `remove` refuses each path on which `exclude` has no effect, and the advice of its error works.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
echo 'include: [cache.yml]' | put wiki.yml
echo 'services: {pages: {image: "example/pages:1.0"}}' >> wiki.yml
echo 'services: {cache: {image: "example/cache:1.0"}}' | put cache.yml
echo 'docker compose -f wiki.yml config | sed "/^name:/d" | docker stack deploy -c - wiki' | put wiki.sh
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
echo 'global: {scrape_interval: 15s}' | put conf/metrics.yml
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: self-hosted
    steps:
      - run: docker stack deploy -c stack.yml shop
END
commit

refuses() {
    attempt remove "$1"; exits 2; says "$2"
    [ ! -e swarm-plan.toml ] || fail "the settings were written"
}
refuses .github/workflows/deploy.yml 'not a stack file.*swarm-plan remove stack\.yml'
refuses .github/ 'no stack files.*swarm-plan remove stack\.yml'
refuses conf/metrics.yml 'not a stack file; pass a stack file'
refuses cache.yml 'part of.*swarm-plan remove wiki\.yml'
refuses nodes.yml 'inventory.*nodes = ""'

echo '  db: {image: "example/db:1.0", deploy: {placement: {constraints: [node.labels.disk == ssd]}}}' |
    { echo services:; cat; } > stack.yml
run check; says constraint-unsatisfiable
printf 'nodes = ""\ninclude = ["stack.yml"]\n' > swarm-plan.toml
run check; lacks constraint-unsatisfiable
attempt remove stack.yml; exits 2; says '`include` in the settings matches'
