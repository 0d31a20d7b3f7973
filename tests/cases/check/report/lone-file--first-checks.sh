# The first reports that a newcomer gets name the cause, and name it once.
. "$LIB/lib.sh"
stack() { printf 'services:\n  app: {image: "example.org/app:1", %s}\n%s\n' "$1" "${2:-}" > stack.yml; }

stack 'deploy: {placement: {constraints: [node.id == node-1]}}'
run check; exits 1; says 'node.hostname'
stack 'deploy: {placement: {constraints: [node.memory > 4G]}}'
run check; says 'reservations'

stack 'configs: [geo]' 'configs: {geo: {file: geo.db}}'
truncate -s 500000 geo.db; run check; lacks config-too-large
truncate -s 505000 geo.db; run check; says 'warning: the config file is 505 KB'
truncate -s 1048576 geo.db; run check; says 'is 1048 KB, but must be smaller than 1024 KB'

stack 'networks: [host], deploy: {replicas: 1}' 'networks: {host: {external: true}}'
run ports; says 'shop_app, on the host network'; lacks '✓|cluster management'

stack 'deploy: {replicas: 2}'
run check --show all; lacks inferred
run check -s shop.example --format json; holds '[it["rule"] for it in errors] == ["service-name-invalid"]'
echo 'nodes: {alder: manager, birch: worker}' > two.yml
run plan -n two.yml --show updates; says 'app 2/2 every node.* birch 1 .* 2nd ░'
commit
stack 'deploy: {replicas: 2, placement: {preferences: [spread: node.id]}}'
run diff --git HEAD; says node.id; lacks descriptor

put stack.yml <<'END'
services:
  db:
    image: mongo:8.0.4
    volumes: ["data:/data/db"]
    deploy: {replicas: 1}
volumes: {data: {}}
END
run check -v; says 'if you add a node, `db` might start there with an empty volume'
