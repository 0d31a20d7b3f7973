# The API cannot start while its database is down, so the wait for it comes after the reboot.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: 'example/api:1', environment: {DB_HOST: db}, deploy: {replicas: 2}}
  db: {image: 'example/db:1', deploy: {placement: {constraints: [node.hostname == w1]}}}
END
echo 'nodes: {m1: {role: manager, cpus: 2, memory: 4GiB}, w1: {role: worker, cpus: 2, memory: 4GiB}}' > nodes.yml
run plan --maintenance
says 'node ps w1` shows no running task\. - Reboot w1.*active w1 - Wait until [^.]*shop_api at 2'
