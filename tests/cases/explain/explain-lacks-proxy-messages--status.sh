# A status has several causes. That of a registry, or a piece of a number, is none of them.
. "$LIB/proxy_site.sh"
attempt explain 404 page not found; says 'service-labels-wrong-level'; says 'swarm-plan check'
attempt explain 'HTTP/2 502'; says 'server.port'
attempt explain 'Gateway Timeout'; says 'traefik-network-unshared'
attempt explain 'pull traefik:v3: received unexpected HTTP status: 502 Bad Gateway'; lacks 'server.port'
attempt explain '10:15:00.404 traefik listens on 5040'; exits 2
