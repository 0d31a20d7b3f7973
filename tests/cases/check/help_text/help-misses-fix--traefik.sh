# The help starts from what Traefik already has: its entry points, and a router to the dashboard.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6
    command:
      - --providers.swarm
      - --entrypoints.web.address=:80
      - --entrypoints.websecure.address=:443
      - --api.insecure
    ports: ["80:80", "443:443", "8080:8080"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy:
      labels:
        - traefik.http.routers.admin.rule=Host(`admin.internal`)
        - traefik.http.routers.admin.entrypoints=https
        - traefik.http.routers.admin.service=api@internal
        - traefik.http.services.admin.loadbalancer.server.port=8080
END
run check stack.yml
says 'help: Traefik has .traefik., .web. and .websecure.; use .websecure.'
says 'existing router .admin.'
run check stack.yml --fix --unsafe-fixes
grep -q 'entrypoints=websecure' stack.yml || fail 'the entry point was not corrected'
