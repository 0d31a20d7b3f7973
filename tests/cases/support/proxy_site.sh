# A working site behind Traefik, for the cases about routes.
. "$LIB/lib.sh"

# Writes shop.yml, whose proxy is elsewhere.
shop() {
    echo 'docker stack deploy -c shop.yml shop' >> deploy.sh
    put shop.yml <<'END'
services:
  till:
    image: example/till:1.4.0
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.till.rule=Host(`till.example.org`)
        - traefik.http.routers.till.entrypoints=outer
        - traefik.http.routers.till.middlewares=packed@file
        - traefik.http.services.till.loadbalancer.server.port=8000
networks:
  edge: {external: true}
END
}

# Like `shop`, with the proxy in edge.yml, its options in traefik.yml, and its files of routes in routes/.
site() {
    echo 'docker stack deploy -c edge.yml edge' > deploy.sh
    shop
    put edge.yml <<'END'
networks:
  edge: {external: true}
services:
  proxy:
    image: traefik:v3.7.1
    networks: [edge]
    ports: ["80:80"]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - ./traefik.yml:/etc/traefik/traefik.yml:ro
      - ./routes:/routes:ro
    deploy: {placement: {constraints: [node.role == manager]}}
END
    put traefik.yml <<'END'
entryPoints:
  outer: {address: ":80"}
providers:
  file: {directory: /routes}
  swarm: {exposedByDefault: false}
END
    echo 'http: {middlewares: {packed: {compress: {}}}}' | put routes/common.yml
}

# only_error RULE: `check` has one error, and it is of this rule.
only_error() { run check --format json; holds "[it['rule'] for it in errors] == ['$1']"; }
