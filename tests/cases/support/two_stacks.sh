# Writes a Traefik with a config of routes, and a second stack to which `site` adds services.
printf 'docker stack deploy -c %s.yml %s\n' edge edge shop shop > deploy.sh
put edge.yml <<'END'
services:
  proxy:
    image: traefik:v3.7.1
    command:
      - --providers.swarm.exposedByDefault=false
      - --providers.file.directory=/routes
      - --entrypoints.outer.address=:443
    ports: ["443:443"]
    networks: [front]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    configs: [{source: routes_1, target: /routes/main.yml}]
    deploy: {placement: {constraints: [node.role == manager, node.hostname == elm]}}
networks: {front: {external: true}}
configs: {routes_1: {file: ./routes/main.yml}}
END
put routes/main.yml <<'END'
http:
  middlewares:
    staff:
      forwardAuth: {address: "https://id.example.org/check"}
    zip:
      compress: {}
END
put shop.yml <<'END'
networks: {front: {external: true}}
services:
END
# site NAME ENTRY-POINT
site() {
    cat >> shop.yml <<END
  $1:
    image: example/$1:1.0
    networks: [front]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.$1.rule=Host(\`$1.example.org\`)
        - traefik.http.routers.$1.entrypoints=$2
        - traefik.http.routers.$1.middlewares=staff@file
        - traefik.http.services.$1.loadbalancer.server.port=3000
END
}

# Replaces the config with a bind mount of its directory.
mount_routes() {
    grep -v '^configs' edge.yml | sed 's,^    configs:.*,      - ./routes:/routes:ro,' > next.yml
    mv next.yml edge.yml
}
