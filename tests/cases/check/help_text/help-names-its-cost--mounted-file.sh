# Traefik reads its options once, and watches a directory of routes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    volumes: ['./traefik:/etc/traefik:ro', '/var/run/docker.sock:/var/run/docker.sock']
END
echo 'providers: {docker: {swarmMode: true}}' | put traefik/traefik.yml
run check; says 'without .swarmMode.*so restart the service'
echo 'providers: {file: {directory: /etc/traefik/routes}}' > traefik/traefik.yml
echo 'http: {routers: {shop: {rule: "Host(`shop.example.org`)", service: shop}}}' | put traefik/routes/shop.yml
run check; says 'has no service'; lacks 'restart the service'
