# The advised labels fit the version of Traefik, and the labels next to them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: ['--providers.swarm.endpoint=tcp://socket:2375', '--entrypoints.web.address=:80']
    networks: [outer]
  web:
    image: example/shop:4.2
    networks: [inner, outer]
    deploy:
      labels:
        - traefik.docker.lbswarm=true
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.routers.web.service=front
networks: {inner: {}, outer: {name: public}}
END
run check --show all; says 'services.front.loadbalancer'
sed -i 's/traefik.http.routers.web.service=front/traefik.http.services.web.loadbalancer.server.port=80/' stack.yml
run check --show all; says 'traefik.docker.network=public'; lacks 'traefik.swarm.network'
sed -i 's/docker.lbswarm=true/http.routers.web.entrypoints=private/' stack.yml
run check --show all; says 'traefik.swarm.network=public'; says 'entryPoints.private.address'
sed -i 's/\[inner, outer\]/[inner]/' stack.yml
run check; says 'one of Traefik.s networks: .outer.; also add the label'
sed -i 's/\[inner\]/[inner, outer]/; s/http.routers.web.entrypoints=private/swarm.network=outer/' stack.yml
run check; says 'use .public., its name in the swarm'
