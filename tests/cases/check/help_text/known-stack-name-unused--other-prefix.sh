# If the deploy names the stack, another prefix is wrong. A file that is checked alone can have any.
. "$LIB/lib.sh"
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
        - traefik.swarm.network=store_edge
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.services.web.loadbalancer.server.port=8000
networks: {edge: {}, back: {}}
END
run check stack.yml; lacks 'traefik-network-unknown'
echo 'docker stack deploy -c stack.yml market' > deploy.sh
commit
run check; says 'traefik-network-unknown'; says 'use .market_edge.'

grep -v traefik.swarm.network stack.yml > new.yml && mv new.yml stack.yml
run check; says 'traefik.swarm.network=market_edge'
