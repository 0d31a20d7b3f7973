# The table must not promise what its error rules out.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  db:
    image: postgres:16
    volumes: [data:/var/lib/postgresql/data]
    deploy: {update_config: {order: start-first}}
volumes: {data: {}}
YAML
for options in "" "--show updates" "--format markdown"; do
    run plan $options; exits 1; says '2 copies'; says '✗ two copies share the data'; lacks 'no downtime'
done
run plan --show nodes; says ' db 1/1'

sed -i 's/postgres:16/postgres:18/; s/start-first/stop-first/' stack.yml
run plan --show nodes; exits 1; says 'will not start'; says 'db \?/1 manager-1 ✗ '
