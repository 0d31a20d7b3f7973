# A router names a middleware that does not exist. With 4,003 labels, `check` and the hook say that they have not
# read them all.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
# stack ROUTERS
stack() {
    cat <<'END'
services:
  traefik:
    image: traefik:v3.6.2
    command: [--providers.swarm=true, --providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=80
END
    seq "$1" | sed 's/.*/        - traefik.http.routers.r&.rule=Host(`c&.example.org`)/'
    echo '        - traefik.http.routers.r1.middlewares=absent'
}
stack 5 > stack.yml
commit
run check; says 'absent'
stack 4000 > stack.yml
run check; says 'stops at 4000 settings'
commit
echo '        - traefik.http.routers.r2.middlewares=absent' >> stack.yml
hook stack.yml; says 'stops at 4000 settings'
