# The command gets another port, and the label keeps the old one.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    command: [serve, --port, "8000"]
    deploy:
      labels:
        traefik.http.routers.web.rule: Host(`example.org`)
        traefik.http.services.web.loadbalancer.server.port: "8000"
END
commit
sed -i '/command/s/8000/9000/' stack.yml
run diff --git HEAD; says 'from port 8000 to 9000'
sed -i 's/8000/9000/' stack.yml
run diff --git HEAD; lacks 'from port'
