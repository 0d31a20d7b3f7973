# Two environments in one swarm get their port and their host from env files.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    ports: ["${PORT}:80"]
    deploy:
      labels:
        - traefik.http.routers.${NAME}.rule=Host(`${DOMAIN}`)
        - traefik.http.services.${NAME}.loadbalancer.server.port=80
END
printf 'NAME=staging\nPORT=8081\nDOMAIN=staging.example.org\n' | put staging.env
printf 'NAME=prod\nPORT=8080\nDOMAIN=example.org\n' | put prod.env
put deploy.sh <<'END'
set -a
for name in staging prod; do
    (. "./$name.env"; docker stack deploy -c stack.yml "$name")
done
END
commit
run check --format json
holds 'not errors and all("conflict" not in it["rule"] for it in warnings)'

sed -i 's/DOMAIN=/DOMAIN=staging./' prod.env
run check --format json
holds 'any(it["rule"] == "traefik-router-conflict" for it in warnings)'

sed -i 's/8080/8081/' prod.env
run check --format json
holds '[it["rule"] for it in errors] == ["port-held-by-another-service"]'
