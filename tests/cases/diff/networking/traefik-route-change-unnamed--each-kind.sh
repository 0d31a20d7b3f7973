# `diff` names each kind of change to an address, and a loss has no tick.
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
edit() { git checkout -q .; sed -i "$1" "${2:-shop.yml}"; run diff --git HEAD; }
edit 's/blog.example/news.example/'
says 'blog.example.org will no longer be reachable'; says '→ Host..news.example.org'; lacks '✓'; exits 0
edit '/tls=true/d'
says 'wiki.example.org will lose TLS'; lacks '✓'
run diff --git HEAD shop.yml --format json
holds '[(it["address"], it["change"]) for it in report["route_changes"]] == [("wiki.example.org", "loses-tls")]'
edit 's/blog.entrypoints=web/blog.service=wiki/'
says 'blog.example.org will move from shop_blog to shop_wiki'
edit 's/forwardAuth.*"/compress: {/' proxy/routes.yml
says 'wiki.example.org will lose its authentication'; lacks '✓'
edit 's/blog.example.org/${SECRET_TOKEN}.example.org/'
SECRET_TOKEN=Zq81xKp4Vw77 run diff --git HEAD
says 'SECRET_TOKEN\}\.example\.org'; lacks Zq81xKp4Vw77
