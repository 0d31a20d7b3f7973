# Since Kafka 3.9, the address of the controller can also be a bootstrap server.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    put stack.yml <<END
services:
  queue:
    image: apache/kafka:4.0.0
    environment: {KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: "$1"}
    healthcheck: {test: kafka-topics.sh --bootstrap-server localhost:9092 --list}
END
    run check --select healthcheck-misread
}
check_with queue:9093; says 'needs its own name'
check_with localhost:9093; verdict ✓
