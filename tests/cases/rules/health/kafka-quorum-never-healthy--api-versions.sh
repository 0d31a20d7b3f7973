# This tool does not need the advertised name, but it needs a started broker. That needs the other controllers, whose
# names Swarm publishes only once they are healthy.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  log1:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log1:9093,2@log2:9093,3@log3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log1:9092
    healthcheck:
      test: kafka-broker-api-versions --bootstrap-server localhost:9092
  log2:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_NODE_ID: "2"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log1:9093,2@log2:9093,3@log3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log2:9092
    healthcheck:
      test: kafka-broker-api-versions --bootstrap-server localhost:9092
  log3:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_NODE_ID: "3"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log1:9093,2@log2:9093,3@log3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log3:9092
    healthcheck:
      test: kafka-broker-api-versions --bootstrap-server localhost:9092
END
run check --format json
holds 'any("health check" in it["message"] for it in errors + warnings)'

# `hostname` does not help, so it is not suggested.
sed -i 's/kafka-broker-api-versions/kafka-topics --list/' stack.yml
run check; once 'rule: healthcheck-misread'; says '/dev/tcp/localhost/9093'; lacks 'set `hostname`'
sed -i -E 's/^  (log.):/&\n    hostname: \1/' stack.yml
run check; says 'Kafka quorum'

# A listener with a host name is not on localhost.
sed -i '1,/^  log2:/s|CONTROLLER://:|CONTROLLER://log1:|' stack.yml
run check; says '/dev/tcp/log1/9093'

# Two of the three controllers are a majority.
sed -i "1,/^  log2:/s|test: .*|test: bash -c '</dev/tcp/log1/9093'|" stack.yml
sed -i "/^  log2:/,/^  log3:/s|test: .*|test: bash -c '</dev/tcp/localhost/9093'|" stack.yml
run check; lacks 'healthcheck-misread'
