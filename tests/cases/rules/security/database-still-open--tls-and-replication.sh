# The ports for TLS and for replication lead to the same data as the usual one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  events: {image: "clickhouse/clickhouse-server:24.8", ports: ["8443:8443", "9009:9009", "9440:9440"]}
  graph: {image: "neo4j:5", ports: ["7473:7473"]}
  rows: {image: "cassandra:5", ports: ["7000:7000"]}
  documents: {image: "rethinkdb:2", ports: ["29015:29015"]}
  web: {image: "example/web:1.0", ports: ["443:8443", "7001:7000"]}
END
run check --format json
holds 'sum(it["rule"] == "database-port-published" for it in warnings) == 6'
