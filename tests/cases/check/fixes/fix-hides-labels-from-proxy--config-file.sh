# The providers of this Traefik are in a file, so it may read the labels of containers.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    labels:
      - traefik.http.routers.api.rule=Host(`shop.example.org`)
  proxy:
    image: example.org/gate:1.0
    volumes: ["/srv/traefik.yml:/etc/traefik/traefik.yml:ro"]
END
run check --fix --unsafe-fixes -c stack.yml shop
run specs -c stack.yml shop
holds '"traefik.http.routers.api.rule" in report["services"]["api"]["TaskTemplate"]["ContainerSpec"]["Labels"]'
