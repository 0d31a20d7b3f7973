# Traefik shares both declared networks, but not the ingress network that the published port adds.
. "$LIB/lib.sh"
put deploy.sh <<'END'
#!/bin/sh
docker stack deploy -c stack.yml shop
END
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm, --providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    networks: [edge, inner]
    ports: [{target: 80, published: 80, mode: host}]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {mode: global, placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    networks: [edge, inner]
    ports: ["8080:80"]
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`shop.example.org`)
        traefik.http.services.web.loadbalancer.server.port: "80"
networks:
  edge: {}
  inner: {}
END
commit
run check --format json
holds 'any(it["rule"].startswith("traefik-network") for it in errors + warnings)'

# A Traefik with a port in the routing mesh is on the ingress network too.
sed -i 's/mode: host/mode: ingress/' stack.yml
run check --format json
holds 'not any(it["rule"].startswith("traefik-network") for it in errors + warnings)'
