# Behind Traefik, requests fail although one of two tasks always runs. The service is not down.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    healthcheck: {test: [CMD, /health], interval: 5s}
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`shop.example.org`)
        traefik.http.services.web.loadbalancer.server.port: "80"
END
run plan --show updates; says 'requests can fail for up to [0-9]+s'; lacks 'down for up to'

sed -i 's/replicas: 2/replicas: 1/' stack.yml
run plan --show updates; says 'down for up to [0-9]+s'
