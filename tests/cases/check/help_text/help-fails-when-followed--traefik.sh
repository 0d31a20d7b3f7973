# The help for Traefik has all steps, and breaks no other router or proxy.
. "$LIB/lib.sh"
gate() {
    put stack.yml <<END
services:
  gate:
    image: traefik:v3.7.1
    command: [--providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80", "--entrypoints.tls.address=:443", $1]
    ports: ["80:80", "443:443"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    secrets: [users]
    deploy: {labels: [$2]}
secrets: {users: {external: true}}
END
}
port=traefik.http.services.dashboard.loadbalancer.server.port=8080
gate --api.insecure ''
run check --show all; says "--api.dashboard=true.*api@internal.*traefik.enable=true.*$port"

router=traefik.http.routers
labels="traefik.enable=true, $port, $router.board.rule=Host(\`a.example.org\`), $router.board.service=api@internal,
      $router.board.entrypoints=tls, $router.board.tls=true, $router.board.middlewares=login,
      traefik.http.middlewares.login.basicauth.usersfile=/run/secrets/users"
gate --api.dashboard=true "$labels"
run check --show all; exits 0; lacks 'insecure-admin-interface|traefik-'

gate --api.dashboard=true "$labels, $router.plain.entrypoints=web"
run check --show all; says 'add a .rule., such as that of .board.'; lacks 'here also'
gate --api.dashboard=true "$labels, $router.bord.priority=5"
run check --show all; says 'use the name .board. here also'

echo 'providers: {swarm: {exposedByDefault: false}}' > traefik.yml
put stack.yml <<'END'
services:
  gate: {image: "traefik:v2.11.2", configs: [{source: options, target: /etc/traefik/traefik.yml}]}
configs: {options: {file: traefik.yml}}
END
run check; says 'swarmMode.; if a Traefik 3 shares this file, edit a copy'
