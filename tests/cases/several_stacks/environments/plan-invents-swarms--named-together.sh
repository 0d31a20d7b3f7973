# Versions of a stack on one inventory are alternatives. The one that the user names runs beside the other named stacks.
. "$LIB/lib.sh"
stack() { echo "services: {$1: {image: 'example/$1:1.4', networks: [edge]}, $1-backup: {image: 'example/backup:1.4'}}"; }
for folder in db db-ha web; do
    { stack "${folder%-ha}"; echo 'networks: {edge: {external: true}}'; } | put "$folder/stack.yml"
done
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
commit
run plan; says 'For the alternative that runs'; lacks 'swarm that runs'
for name in db db-ha; do
    run plan $name web --format json; holds 'not report.get("other_swarms")'
done
