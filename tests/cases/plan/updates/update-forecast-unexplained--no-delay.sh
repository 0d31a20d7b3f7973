# A crashing version might take all three tasks down, because the update has no `delay`. The forecast names that cause.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put nodes.yml <<'END'
nodes:
  m1: {role: manager, memory: 4GiB}
  w1: {memory: 8GiB, labels: {db: "true"}}
  w2: {memory: 8GiB}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: ["8080:80"]
    healthcheck: {test: [CMD, /app/health], interval: 5s}
    deploy: {replicas: 3}
END
run plan --show updates; exits 0
says 'shop_web 2 of 3 tasks stay up'; says 'might be down, because there is no `delay`'

sed -i 's/replicas: 3/replicas: 3, update_config: {order: start-first, delay: 10s}/' stack.yml
run plan --show updates; says 'shop_web 3 of 3 tasks stay up'; lacks 'no `delay`'
says 'must keep running for 11s'
