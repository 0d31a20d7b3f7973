# The settings of Traefik add no login. The page is public, unless its name leads to a private address.
. "$LIB/lib.sh"
printf 'api: {}\nentryPoints:\n  plain: {address: ":80"}\n' | put traefik.yml
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.7
    configs: [{source: settings, target: /etc/traefik/traefik.yml}]
    deploy:
      labels:
        traefik.http.routers.board.rule: Host(`board.example.org`)
        traefik.http.routers.board.service: api@internal
        traefik.http.services.board.loadbalancer.server.port: "1"
configs:
  settings: {file: ./traefik.yml}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "routed-without-login" for it in warnings) == 1'
sed -i 's/example.org/192.168.0.2.nip.io/' stack.yml
run check --format json stack.yml
holds 'sum(it["rule"] == "routed-without-login" for it in warnings) == 0'
