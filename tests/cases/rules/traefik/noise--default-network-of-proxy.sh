# Traefik's default network is for the services of other stacks, which can have several networks.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm.network=edge-public]
    networks: [public]
    ports: [{target: 80, published: 80, mode: host}]
networks:
  public: {attachable: true}
END
run check --format json stack.yml
holds '"traefik-network-unknown" in {it["rule"] for it in warnings}'
