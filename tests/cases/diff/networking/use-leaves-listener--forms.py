"""Each kind of use is compared with each kind of listener, whichever of them moves."""
from edits import diff_of, web

PORTS = 'ports: ["80:3000"]'
for listener in ("environment: {PORT: 3000}", "environment: {SHOP_HTTP_PORT: 3000}", "command: serve --port=3000",
                 "environment: {ASPNETCORE_URLS: 'http://+:3000'}", "command: sh -c 'gunicorn -b 0.0.0.0:3000 app'"):
    stack = web(listener, PORTS)
    diff_of(stack, listener, listener.replace("3000", "4000")).says("from port 3000 to 4000, but port 80 still leads to 3000")
    diff_of(stack, "80:3000", "80:4000").says("port 80 will lead to 4000, but `web` still listens on 3000")

NGINX = web('ports: ["80:80"]', "healthcheck: {test: 'curl -f http://localhost/'}", "deploy: {replicas: 3}", image="nginx:1.27")
diff_of(NGINX, "80:80", "8080:8080").says("write `8080:80`").says("might stop working").lacks("without downtime")
diff_of(NGINX, "localhost/", "localhost:81/").says("the health check will use port 81").lacks("use port 81 here")
diff_of(NGINX, "nginx:", "nginxinc/nginx-unprivileged:").says("from port 80 to 8080").says("Also, the health check").says("1 warning")

CADDY = "deploy: {labels: {caddy: shop.example.org, caddy.reverse_proxy: '{{upstreams 80}}'}}"
diff_of(web(CADDY, image="httpd:2.4"), "80}", "81}").says("Caddy will use port 81")
LABEL = "deploy: {labels: [traefik.http.services.web.loadbalancer.server.port=3000]}"
diff_of(web(PORTS, LABEL), "port=3000", "port=80").says("Traefik will use port 80")

CALLER = "  worker: {image: 'example/worker:1', environment: {SHOP_URL: 'http://web'}}\n"
diff_of(web("environment: {PORT: 80}") + CALLER, "80", "81").says("`worker` still uses 80")
GRAFANA = web(PORTS, "environment: {TZ: UTC}", image="grafana/grafana:11.4.0")
diff_of(GRAFANA, "TZ: UTC", "GF_SERVER_HTTP_PORT: 4000").says("from port 3000 to 4000")
# The image alone shows this mistake, and one warning is enough.
diff_of(GRAFANA, "80:3000", "80:4000").says("does not listen").lacks("still listens")
