# Without the proxy in sight, the remedy is a label. Two tasks must not share a volume, so `start-first` is not advised.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    volumes: ["data:/data"]
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.swarm.network=edge
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.services.web.loadbalancer.server.port=8000
networks: {edge: {external: true}}
volumes: {data: {}}
END
sed s/web:1.0/web:1.1/ stack.yml > new.yml
run plan -c stack.yml shop --show updates; says 'reduce failed requests.*traefik.swarm.lbswarm=true'; lacks start-first
run diff -s shop stack.yml new.yml; lacks lbswarm
run diff -s shop stack.yml new.yml --show all; says lbswarm
