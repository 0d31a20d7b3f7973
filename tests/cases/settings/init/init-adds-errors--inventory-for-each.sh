# With two swarms, `init` shows where each gets its inventory, and `nodes check` checks both.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:${TAG}"}}' > stack.yml
echo TAG=1.5 > staging.env
echo TAG=1.4 > production.env
put Makefile <<< $'staging production:\n\tset -a; . ./$@.env; docker --context $@ stack deploy -c stack.yml shop'
commit
run init; exits 0; says 'production-nodes.yml'; says 'staging-nodes.yml'
sed -n '/^# \[\[stacks/,/^$/s/^# //p' swarm-plan.toml > "$HOME/entries"
cp "$HOME/entries" swarm-plan.toml
run check; exits 0
sed -i -E 's/"([a-z]+)\.env"\]/&\nnodes = "\1-nodes.yml"/' swarm-plan.toml
echo 'nodes: {p1: {role: manager}}' > production-nodes.yml
echo 'nodes: {s1: {role: manager}}' > staging-nodes.yml
run nodes check; exits 0; says p1; says s1
run plan --drain s1; says 'shop \(staging\)'; lacks production
echo 'nodes: {s1: {role: manger}}' > staging-nodes.yml
run nodes check --format json; holds 'any(it["path"] == "staging-nodes.yml" for it in errors + warnings)'
