# `also:` names other removed services, and must mask a secret in such a name.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: 'app:1', environment: {DB_PASSWORD: k7Qx92mZpL4vTn8w}}
  first: {image: 'app:1', deploy: {labels: [traefik.enable=true, 'traefik.http.routers.a.rule=Host(`a.example.org`)', traefik.http.services.a.loadbalancer.server.port=80]}}
  job-k7Qx92mZpL4vTn8w: {image: 'app:1', deploy: {labels: [traefik.enable=true, 'traefik.http.routers.b.rule=Host(`b.example.org`)', traefik.http.services.b.loadbalancer.server.port=80]}}
END
echo 'docker stack deploy --prune -c stack.yml shop' > deploy.sh
commit
sed -i '3,$d' stack.yml
run diff HEAD; says 'also: stack.yml:1 .*shop_job-\*+'; lacks k7Qx92mZpL4vTn8w
