# A page without a login is a warning under a public host. Under a private name, and on a port that nothing publishes, it is
# info, which the settings can raise.
. "$LIB/lib.sh"
# warns HOST OPTION COUNT
warns() {
    put stack.yml <<END
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm.endpoint=tcp://socket:2375, --api.insecure=true, $2]
    ports: ["443:443"]
    deploy:
      labels:
        traefik.http.routers.board.rule: Host(\`$1\`)
        traefik.http.routers.board.service: api@internal
        traefik.http.services.unused.loadbalancer.server.port: "9999"
END
    run check stack.yml --format json --select routed-without-login,insecure-admin-interface
    holds "len(findings) == 2 and [it['rule'] for it in warnings] == ['routed-without-login'] * $3"
}
warns proxy.example.org --log.level=info 1
warns proxy.example.org --certificatesresolvers.le.acme.dnschallenge=true 0
warns proxy.home.example.org --log.level=info 0
warns proxy.lan --log.level=info 0
printf '[rules]\nrouted-without-login = "warning"\n' | put swarm-plan.toml
warns proxy.lan --log.level=info 1
