# The advice to remove a stack names who still calls it, and its routes.
. "$LIB/lib.sh"
put billing.yml <<'END'
services:
  api:
    image: example/api:1
    networks: [edge]
    deploy:
      labels:
        traefik.enable: 'true'
        traefik.http.routers.invoices.rule: Host(`api.example.org`)
        traefik.http.services.invoices.loadbalancer.server.port: 80
networks: {edge: {external: true}}
END
put site.yml <<'END'
services:
  web: {image: 'example/web:1', networks: [edge], environment: {API_URL: 'http://billing_api:80'}}
networks: {edge: {external: true}}
END
printf 'docker stack deploy -c %s.yml %s\n' billing billing site site > deploy.sh
commit
rm billing.yml
sed -i 1d deploy.sh
run diff HEAD; says 'stack rm billing.*will cut off `site_web`.*route `invoices`'

sed -i s/billing_api/billing.example.org/ site.yml
run diff HEAD; says 'stack rm billing'; lacks 'will cut off'
