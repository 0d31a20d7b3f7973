# A table that has to be wrapped keeps every need.
. "$LIB/lib.sh"
service() { echo "  $1: {image: example/web:1.0, deploy: {placement: {constraints: [node.labels.kind_of_storage == solid]}, resources: {reservations: {memory: $2M}}}}"; }
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
{ echo 'services:'; service warehouse 128; } > stack.yml
COLUMNS=80 run plan; says 'kind_of_storage == .*solid'; says '128 MiB'
{ echo 'services:'; for n in $(seq 14); do service "warehouse$n" "$((100 + n))"; done; } > stack.yml
COLUMNS=80 run plan; says 'warehouse14 1 node.labels.kind_of_storage == .*solid, 114 MiB'
