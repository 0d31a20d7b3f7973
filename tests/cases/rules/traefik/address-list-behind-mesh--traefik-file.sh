# Traefik's allow list is in a file, and counts if it is used. With the PROXY protocol, it sees the addresses of clients.
. "$LIB/lib.sh"
put routes.yml <<'END'
http:
  middlewares:
    office:
      ipAllowList:
        sourceRange:
          - 127.0.0.1/32
          - "203.0.113.0/24"
END
stack() {
    put stack.yml <<END
services:
  traefik:
    image: traefik:v3.6.2
    command: [--providers.file.filename=/routes.yml, "--entrypoints.web.address=:80", "$1"]
    ports: ["80:80"]
    configs: [{source: routes, target: /routes.yml}]
configs:
  routes: {file: ./routes.yml}
END
    run check --format json stack.yml
}
stack --entrypoints.web.http.middlewares=office@file
says 'matches no client.*line 7 of'
stack --ping
lacks address-filter-behind-mesh
stack '--entrypoints.web.http.middlewares=office@file", "--entrypoints.web.proxyProtocol.trustedIPs=10.0.0.0/24'
lacks address-filter-behind-mesh
