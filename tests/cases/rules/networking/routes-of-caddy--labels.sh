# The labels of caddy-docker-proxy define routes, like those of Traefik.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  caddy:
    image: lucaslorentz/caddy-docker-proxy:2.9
    deploy:
      labels: {caddy: (common), caddy.encode: gzip, caddy_1: old.example.org, caddy_1.redir: "https://example.org"}
  web:
    image: example/web:1.0
    deploy:
      labels: {caddy: "example.org, https://www.example.org:8443", caddy.reverse_proxy: "{{upstreams 80}}"}
  api:
    image: example/api:1.0
    deploy:
      labels:
        caddy_0: example.org
        caddy_0.handle_path: /api/*
        caddy_0.handle_path.0_reverse_proxy: "{{upstreams 80}}"
        caddy_1: "*.example.org"
        caddy_1.@api: host api.example.org
        caddy_1.handle: "@api"
        caddy_1.handle.reverse_proxy: "{{upstreams 80}}"
        caddy_2: ":8080"
        caddy_2.reverse_proxy: "{{upstreams 80}}"
YAML
run plan --format json
holds '[(it["host"], it["path"], it["service"]) for it in report["routes"]] == [
    ("api.example.org", None, "shop_api"), ("example.org", None, "shop_web"), ("example.org", "/api", "shop_api"),
    ("www.example.org", None, "shop_web")]'
holds '{it["proxy"] for it in report["routes"]} == {"shop_caddy"}'
run plan --format html; says '"example.org/api"'
run plan --down manager-1; says 'shop_web will stay down Affects the routes example.org and www.example.org'
