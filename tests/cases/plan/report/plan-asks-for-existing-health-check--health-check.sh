# The service has a health check, so the advice against downtime asks only for `start-first`.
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
    deploy: {replicas: 1}
END
run plan; says 'start-first'; lacks '(and|add) a .?health ?check'

# The owner has written a health check, so its typo is to be corrected, and no second one added.
sed -i 's/CMD,/CDM,/' stack.yml
run plan; says 'shop'; lacks '(and|add) a .?health ?check'
