# A new entry point opens all routers that name it, and has no TLS of its own.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm, '--entrypoints.plain.address=:80', '--entrypoints.metrics.address=:8082']
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.http.routers.web.rule=Host(`example.org`)
        - traefik.http.routers.web.entrypoints=websecure
        - traefik.http.services.web.loadbalancer.server.port=80
END
run check --show all; says 'will expose every router'; says 'without TLS'
