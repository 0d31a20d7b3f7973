# An allow list in the labels of one stack depends on the ports of the Traefik in another. A list that no router uses, or
# that reads a header, is right.
. "$LIB/lib.sh"
put proxy.yml <<'END'
services:
  traefik:
    image: traefik:v3.6.2
    command: [--providers.swarm=true, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    networks: [edge]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
networks:
  edge: {external: true}
END
shop() {
    put shop.yml <<END
services:
  admin:
    image: example/admin:1.0
    networks: [edge]
    deploy:
      labels:
        - traefik.http.routers.admin.rule=Path(\`/admin\`)
        - traefik.http.services.admin.loadbalancer.server.port=80
        - traefik.http.middlewares.office.ipallowlist.sourcerange=10.0.0.0/8
$(printf '        - traefik.http.%s\n' "$@")
networks:
  edge: {external: true}
END
    run check --format json
}
put deploy.sh <<'END'
docker stack deploy -c proxy.yml proxy
docker stack deploy -c shop.yml shop
END
shop routers.admin.middlewares=office@swarm
holds 'any(it["path"] == "shop.yml" and "matches every client" in it["message"] for it in warnings)'
shop routers.admin.entrypoints=web
lacks address-filter-behind-mesh
shop routers.admin.middlewares=office middlewares.office.ipallowlist.ipstrategy.depth=1
lacks address-filter-behind-mesh
