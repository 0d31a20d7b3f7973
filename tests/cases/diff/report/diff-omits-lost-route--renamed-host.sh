# The report names the route that a service loses, and the one that it gains.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.api.rule: Host(`api.shop.org`)
        traefik.http.services.api.loadbalancer.server.port: "80"
END
commit
sed -i 's/api.shop/api2.shop/' stack.yml
run diff main; says 'api2\.shop\.org.*api\.shop\.org will no longer be reachable'
