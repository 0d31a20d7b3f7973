# A password or a domain stays the same from one build to the next, so it does not replace the tasks.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: shop-web:latest
    environment: {DOMAIN: "${DOMAIN}", API_TOKEN: "${API_TOKEN}"}
END
put deploy.sh <<'END'
export API_TOKEN=$(cat /etc/shop/token)
docker build -t shop-web:latest .
docker stack deploy -c stack.yml shop
END
commit
run check --format json; holds '[it for it in warnings if it["rule"] == "image-local-only"]'
