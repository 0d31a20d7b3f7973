# A stock image without a check, a label for the only network, and keys whose job a mount or a port does.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.28
    networks: [public]
    deploy:
      update_config: {order: start-first}
      labels: {traefik.swarm.network: proxy}
  exporter:
    image: example/exporter:1.0
    pid: host
    command: [--procfs=/host/proc]
    volumes: ["/proc:/host/proc:ro"]
  sync:
    image: example/sync:1.0
    network_mode: host
    ports: ["22000:22000"]
networks:
  public: {external: true}
END
run check --format json stack.yml
holds 'not {it["rule"] for it in warnings} & {"key-ignored", "service-without-healthcheck", "traefik-network-unknown"}'
holds 'sum(it["rule"] == "key-ignored" for it in findings) == 2'
