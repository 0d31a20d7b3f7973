# Stacks that need the same port get separate inventories, unless one run deploys them.
. "$LIB/lib.sh"
for it in blog shop wiki; do
    printf 'services:\n  %s:\n    image: example.org/%s:2.1\n    ports: ["443:8443"]\n' $it $it | put $it/stack.yml
done
commit
run check; verdict ✓
run init; says 'separate inventories'; says 'nodes = "wiki-nodes.yml" for wiki'
[ ! -e nodes.yml ] || fail "there is a common inventory"
sed -i -E -e '/^# discover/,/^$/s/^# //' -e 's/^name = "(.*)"/&\nnodes = "\1-nodes.yml"/' swarm-plan.toml
run check; exits 0; says '3 stacks'; lacks 443

git clean -qf
for it in blog shop wiki; do echo "docker stack deploy -c $it/stack.yml $it"; done > deploy.sh
run init; says 'wrote (./)?nodes.yml'; lacks separate
