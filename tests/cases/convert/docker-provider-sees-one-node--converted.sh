# A Compose project with Traefik's Docker provider stops working as soon as a task runs on another node. `convert` says so, as
# it does for volumes. It has nothing to say about a service without routes.
. "$LIB/lib.sh"
put compose.yml <<'YAML'
services:
  proxy:
    image: traefik:v3.6
    command: [--providers.docker=true, --providers.docker.exposedByDefault=false, --entrypoints.web.address=:80]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
  site:
    image: example/site:3.1
    labels:
      - traefik.enable=true
      - traefik.http.routers.site.rule=Host(`www.example.org`)
      - traefik.http.services.site.loadbalancer.server.port=8000
YAML
run convert
[ -s stack.yml ] || fail "no stack file was written"
says 'Docker provider sees only the containers on its own node'

rm stack.yml
sed -i '/labels:/,$d' compose.yml
run convert; lacks 'Docker provider'
