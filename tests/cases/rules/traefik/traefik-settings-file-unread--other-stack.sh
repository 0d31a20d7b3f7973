# The file of a proxy decides about the routers of other stacks. If it cannot be read, the report says so.
. "$LIB/lib.sh"
printf 'docker stack deploy -c %s.yml %s\n' edge edge shop shop | put deploy.sh
put edge.yml <<'END'
services:
  proxy:
    image: traefik:v3.7.1
    networks: [edge]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro", "./proxy:/etc/traefik:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
networks: {edge: {external: true}}
END
put proxy/traefik.toml <<'END'
entryPoints.web.address = ":443"
providers.swarm.exposedByDefault = false
providers.file.filename = "/etc/traefik/routes.yml"
END
echo 'http: {middlewares: {door: {forwardAuth: {address: "https://login.example.org"}}}}' | put proxy/routes.yml
put shop.yml <<'END'
services:
  wiki:
    image: example/wiki:2.3
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.wiki.rule=Host(`wiki.example.org`)
        - traefik.http.routers.wiki.entrypoints=web
        - traefik.http.routers.wiki.tls=true
        - traefik.http.routers.wiki.middlewares=door@file
        - traefik.http.services.wiki.loadbalancer.server.port=3000
  blog:
    image: example/blog:2.3
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.blog.rule=Host(`blog.example.org`)
        - traefik.http.routers.blog.entrypoints=web
        - traefik.http.services.blog.loadbalancer.server.port=3000
networks: {edge: {external: true}}
END
commit
sed -i 's/entryPoints.web/entryPoints.https/' proxy/traefik.toml
run check --format json
holds '[it["rule"] for it in errors] == ["traefik-entrypoint-unknown"]'
hook proxy/traefik.toml; exits 1
sed -i 's#./proxy:#/srv/proxy:#' edge.yml
run check; exits 0; says "Not checked.*Traefik's /etc/traefik/traefik.yml"
sed -i 's/v3.7.1/v2.11/' edge.yml
sed -i 's/Host(`blog.example.org`)/PathRegexp(`a`)/' shop.yml
run check; says 'Traefik 2 has no matcher'
