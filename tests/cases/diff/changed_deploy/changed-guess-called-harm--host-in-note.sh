# The host in a note is an example.
. "$LIB/lib.sh"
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
put README.md <<'END'
```sh
export SITE=one.shop.org
docker stack deploy -c stack.yml shop
```
END
commit
sed -i s/one/two/ README.md
run diff HEAD --fail-on warning; exits 0
verdict ✓
