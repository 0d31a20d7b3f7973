# A service that Traefik cannot reach has no downtime behind Traefik.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm]
    networks: [public]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    networks: [inner]
    deploy:
      labels:
        traefik.http.routers.web.rule: Host(`shop.example.com`)
        traefik.http.services.web.loadbalancer.server.port: "8080"
networks: {public: {}, inner: {}}
END
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
run plan; says 'web 1/1'; lacks 'for up to|Traefik (drops|switches)'
sed -i 's/\[inner\]/[public]/' stack.yml
run plan; says 'for up to|Traefik (drops|switches)'
sed -i /server.port/d stack.yml
run plan; says 'web 1/1'; lacks 'for up to|Traefik (drops|switches)'
