# The old service keeps running, so the route does not move away from it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.site.rule=Host(`shop.example.org`)
        - traefik.http.services.site.loadbalancer.server.port=80
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/  web:/  app:/' stack.yml
run diff HEAD; says 'will go to shop_app as well as shop_web'; once 'keep running'
