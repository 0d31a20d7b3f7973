# Prometheus accepts the request, which reaches it through its published port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  metrics:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yml, --web.enable-lifecycle]
    ports: ["9090:9090"]
    volumes: ["./conf:/etc/prometheus:ro"]
END
printf 'docker stack deploy -c stack.yml shop\ncurl -X POST localhost:9090/-/reload\n' > deploy.sh
put conf/prometheus.yml <<< 'global: {scrape_interval: 15s}'
commit
put conf/prometheus.yml <<< 'global: {scrape_interval: 30s}'
run diff HEAD --fail-on warning; exits 0; says '✓'
