# The deploy names the stack, so the help can give the real name (traefik/traefik#2806).
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
put stack.yml <<'END'
services:
  gate:
    image: traefik:v3.7.1
    command: [--providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    networks: [edge]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
  web:
    image: example/web:1.2
    networks: [edge, back]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.swarm.network=edge
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.services.web.loadbalancer.server.port=8000
networks: {edge: {}, back: {}}
END
commit
run check; says 'traefik-network-unknown'; says 'shop_edge|name: edge'
