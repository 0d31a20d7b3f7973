"""Pi-hole 6 adds letters to its ports. A change of the number still leaves Traefik on the old port."""
from edits import diff_of, web

STACK = web(
    "environment: {FTLCONF_webserver_port: '80o,443os'}",
    "deploy:",
    "  labels:",
    "    traefik.enable: 'true'",
    "    traefik.http.routers.dns.rule: Host(`dns.example.org`)",
    "    traefik.http.services.dns.loadbalancer.server.port: '80'",
    image="pihole/pihole:2025.08.0",
)

diff_of(STACK, "80o,443os", "8080o,8443os").says("moves from port 80 to 8080, but Traefik still uses 80")
diff_of(STACK, "80o,443os", "8080o,8443os", "port: '80'", "port: '8080'").says("will restart").lacks("image-port")
diff_of(STACK, "80o,443os", "80o,8443os").says("will restart").lacks("image-port")
