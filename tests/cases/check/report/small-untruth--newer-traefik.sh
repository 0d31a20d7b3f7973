# A finding says so if it is milder because Traefik is newer than the known releases.
. "$LIB/lib.sh"
for label in 'rule=Domain(`a.example.org`)' 'entrypointlist=web'; do
    put stack.yml <<END
services:
  proxy:
    image: traefik:v3.99
    command: [--providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=80
        - traefik.http.routers.web.$label
END
    run check stack.yml; exits 0; says 'knows Traefik only up to'
    sed -i s/v3.99/v3.6.2/ stack.yml
    run check stack.yml; exits 1; lacks 'knows Traefik only'
done
