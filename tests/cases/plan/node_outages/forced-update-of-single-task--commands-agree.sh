# A drain and a maintenance spread the same services: not one whose update stops all tasks.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
put stack.yml <<'END'
services:
  api: {image: 'example/api:1.0', deploy: {replicas: 3, update_config: {parallelism: 0}}}
  db: {image: 'mongo:7.0.14'}
  web: {image: 'nginx:1.27', deploy: {replicas: 3}}
END
for option in '--drain w1' --maintenance; do
    run plan $option; says '--force shop_web'; lacks '--force shop_(api|db)|do the same for'
done
says 'Save the data of .shop_db. first'; says 'No quorum during the reboot'
