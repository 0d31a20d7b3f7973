# A Traefik in another repository may read the labels of containers.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    labels:
      - traefik.http.routers.shop.rule=Host(`shop.example.org`)
END
run check --format json
holds '[it["fix"] for it in warnings if it["message"].startswith("if Traefik")] == [None]'
