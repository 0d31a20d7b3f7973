# The worker has room for the task. It stays down because no manager is left to move it.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.0", deploy: {replicas: 2}}
  db: {image: "example/db:1.0", volumes: ["db:/data"], deploy: {placement: {constraints: [node.hostname == elm]}}}
  files: {image: "example/files:1.0", volumes: ["files:/data"], deploy: {placement: {constraints: [node.hostname == elm]}}}
volumes: {db: {}, files: {}}
YAML
echo 'nodes: {oak: {role: manager}, elm: {}}' | put nodes.yml
run plan; says 'oak 1 no quorum: no deploys or recovery'; says 'elm 3 stays down: db, files'
lacks 'not recover'
run plan --show failures; says 'shop_db will not recover if elm fails: its data is on elm.*shop_files will not recover'
