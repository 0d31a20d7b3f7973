# The only proxy belongs to another stack and is pinned to birch, so shop does not survive the loss of that node.
. "$LIB/lib.sh"
echo 'docker stack deploy -c edge.yml edge' > deploy.sh
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {role: manager}, cedar: {role: manager}}' | put nodes.yml
put edge.yml <<'END'
services:
  gate:
    image: traefik:v3.6
    command: [--providers.swarm=true, --providers.swarm.exposedByDefault=false, --entrypoints.web.address=:80]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    ports: ["80:80"]
    networks: [common]
    deploy: {mode: global, placement: {constraints: [node.hostname == birch]}}
  notes:
    image: example/notes:1.0
    deploy: {placement: {constraints: [node.hostname == cedar]}}
networks:
  common: {external: true}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [common]
    deploy:
      replicas: 3
      labels:
        traefik.enable: "true"
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.services.shop.loadbalancer.server.port: "8000"
networks:
  common: {external: true}
END
run plan shop
says 'birch 2 all routes stay down: edge_gate'
says 'cedar 2 no outage for shop'
run plan shop --drain birch; exits 1; says 'edge_gate will stay down.*shop.example.org'
run plan shop --down cedar; verdict ✓
printf '[plan]\nsurvive = ["any-node"]\n' | put swarm-plan.toml
run check shop; exits 1; says 'edge_gate., which .web. needs'; lacks notes
