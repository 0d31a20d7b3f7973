# Every rule names the line that supplies a bad value, and none suggests an export that the deploy would overwrite.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG:?}
    stop_grace_period: ${GRACE}
    ports: ["${PORT}:80"]
    deploy:
      replicas: ${COPIES}
      resources: {limits: {memory: "${LIMIT}"}, reservations: {memory: 128M}}
      labels:
        - traefik.http.routers.web.rule=Host(`${DOMAIN}`)
        - traefik.http.services.web.loadbalancer.server.port=80
END
printf '%s\n' TAG=1.4 GRACE=20s PORT=8080 COPIES=2 LIMIT=256M DOMAIN=shop.example.org | put env/base.env
echo '# Production' > env/prod.env
echo 'set -a; . env/base.env; . env/prod.env; docker stack deploy -c stack.yml shop' > deploy.sh
commit
for line in TAG=1:4 TAG= GRACE=soon PORT=http COPIES= LIMIT=much LIMIT=64M DOMAIN=https://shop.example.org; do
    printf '# Production\n%s\n' "$line" > env/prod.env
    run check; says "${line%%=*}. is set at env/prod\.env:2"; lacks 'base\.env|export'
done

printf '# Production\nCOPIES=three\n' > env/prod.env
run diff HEAD; says 'is set at env/prod\.env:2'
run plan; says 'is set at env/prod\.env:2'
hook env/prod.env; says 'is set at env/prod\.env:2'
