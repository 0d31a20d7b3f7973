# The name can also be an advertised address, and the health check can be in the image.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    echo "services: {queue: {$1}}" > stack.yml
    run check --select healthcheck-misread
}
worker='image: "confluentinc/cp-kafka-connect:7.6.0", environment: {CONNECT_REST_ADVERTISED_HOST_NAME: queue}'
check_with "$worker"; says 'needs its own name'
check_with "$worker, hostname: queue"; verdict ✓
check_with "$worker, healthcheck: {disable: true}"; verdict ✓
check_with "$worker, healthcheck: {test: 'curl -f localhost:8083'}"; verdict ✓

broker='image: "confluentinc/cp-kafka:7.6.0", environment: {KAFKA_ADVERTISED_LISTENERS: "A://queue:9092,B://localhost:9094"}'
check_with "$broker, healthcheck: {test: 'kafka-topics --bootstrap-server localhost:9092 --list'}"; says 'needs its own name'
check_with "$broker, healthcheck: {test: 'nc -z localhost 9092'}"; verdict ✓
check_with "$broker"; verdict ✓
