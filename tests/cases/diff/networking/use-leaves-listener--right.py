"""An edit of a port gets no warning if the program may well listen there."""
from edits import diff_of, web
from mocks import put


def passes(stack: str, *replacements: str) -> None:
    diff_of(stack, *replacements).says("web (will|might)").lacks("image-port-not-exposed")


PORTS = 'ports: ["80:3000"]'
APP = web("environment: {PORT: 3000}", PORTS)
passes(APP, "80:", "81:")
passes(APP, "PORT: 3000", "PORT: '${PORT}'")
passes(APP, "80:3000", "80:${PORT}")
passes(APP, "PORT: 3000", "TZ: UTC")
passes(APP, '"80:3000"', '"80:3000", "81:4000"')
passes(APP, "80:3000", "80:4000", "example/shop", "example/front")
passes(web(PORTS), "80:3000", "80:4000")
passes(web("environment: {DB_PORT: 3000}", PORTS), "PORT: 3000", "PORT: 4000")
passes(web("environment: {QUEUE_HOST: q.example.org, QUEUE_PORT: 3000}", PORTS), "PORT: 3000", "PORT: 4000")
passes(web("environment: {SSH_PORT: 22}", 'ports: ["22:22"]'), "PORT: 22", "PORT: 2222", "22:22", "2222:22")
passes(web("environment: {TZ: UTC}", 'ports: ["80:80"]', image="nginx:1.27"), "TZ: UTC", "PORT: 3000")

put("httpd.conf", "Listen 80\nListen 8080\n")
HTTPD = web('ports: ["80:80"]', 'volumes: ["./httpd.conf:/usr/local/apache2/conf/httpd.conf:ro"]', image="httpd:2.4")
passes(HTTPD, "80:80", "80:8080")
diff_of(HTTPD, "80:80", "80:8081").says("still listens on 80")

# A second site leaves the default one alone.
put("status.conf", "server { listen 8081; }\n")
NGINX = web('ports: ["80:80"]', "volumes: []", image="nginx:1.27")
passes(NGINX, "[]", '["./status.conf:/etc/nginx/conf.d/status.conf:ro"]')
diff_of(NGINX, "[]", '["./status.conf:/etc/nginx/conf.d/default.conf:ro"]').says("from port 80 to 8081")
