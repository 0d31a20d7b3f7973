# A middleware that was not read is no login just because its name has `auth` in it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  site:
    image: example/site:1.0
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`) || Host(`www.shop.example.org`)
        traefik.http.routers.api.rule: Host(`shop.example.org`) && PathPrefix(`/api`)
        traefik.http.routers.api.middlewares: chain-no-auth@file
        traefik.http.services.site.loadbalancer.server.port: "8080"
END
run check --format json
checked stack.yml
lacks 'has no login'
