# Grafana connects to the data sources in a mounted directory, unless the browser does.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  board:
    image: grafana/grafana:11.3.0
    volumes: ["./provisioning:/etc/grafana/provisioning:ro"]
    networks: [front]
  metrics:
    image: example/metrics:2.1
networks:
  front: {}
END
printf 'datasources:\n  - url: "http://metrics:9090"\n' | put provisioning/datasources/prometheus.yml
run check; says 'cannot connect to .metrics'
echo '    access: direct' >> provisioning/datasources/prometheus.yml
run check; lacks no-common-network
