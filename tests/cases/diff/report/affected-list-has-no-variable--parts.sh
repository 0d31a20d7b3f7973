# A route whose host has a variable is left to `-v`. One whose path has a variable is named by its host.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.5
    command: [--providers.swarm.exposedByDefault=false, --providers.swarm.network=shop_default, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  chat:
    image: example/chat:1.4
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.chat.rule: Host(`chat.${DOMAIN}`)
        traefik.http.routers.help.rule: Host(`help.example.org`) && PathPrefix(`/${PREFIX}`)
        traefik.http.services.chat.loadbalancer.server.port: "80"
END
commit
sed -i s/chat:1.4/chat:1.5/ stack.yml
run diff HEAD; exits 0; says 'affects help\.example\.org'; lacks 'DOMAIN|PREFIX'
run diff HEAD -v; says 'affects.*chat\.\$\{DOMAIN\}'
