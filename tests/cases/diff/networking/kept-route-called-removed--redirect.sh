# A redirect to HTTPS, or another unknown host, removes no route. A prefix on the same variable does.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=8000
        - traefik.http.routers.web.rule=Host(`${SITE}`)
END
commit
cat >> stack.yml <<'END'
        - traefik.http.routers.web.middlewares=secure
        - traefik.http.middlewares.secure.redirectscheme.scheme=https
END
run diff HEAD; lacks route-removed
git checkout -q .
sed -i s/SITE/DOMAIN/ stack.yml
run diff HEAD; verdict '?'
git checkout -q .
sed -i 's/Host(./&www./' stack.yml
run diff HEAD; says route-removed
