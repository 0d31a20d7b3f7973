# Versions of a stack on one inventory are alternatives. The one that the user names runs beside the other named stacks.
. "$LIB/lib.sh"
stack() { echo "services: {$1: {image: 'example/$1:1.4', networks: [edge]}}"; echo 'networks: {edge: {external: true}}'; }
stack db | put db-ha/stack.yml
stack db | put db/stack.yml
stack web | put web/stack.yml
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
printf 'exclude = []\n' | put swarm-plan.toml
commit
for name in db db-ha; do
    run plan $name web --format json; holds 'not report.get("other_swarms")'
done
