# A second host name makes the open router's rule longer than that of /admin, which then needs no login. The gate stops.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  site:
    image: example/site:1.0
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
        traefik.http.routers.admin.rule: Host(`shop.example.org`) && PathPrefix(`/admin`)
        traefik.http.routers.admin.middlewares: staff
        traefik.http.middlewares.staff.forwardauth.address: https://id.example.org/check
END
commit
# shellcheck disable=SC2016
sed -i 's/org`)$/org`) || Host(`www.shop.example.org`)/' stack.yml
run diff main --fail-on warning; exits 1; says 'router .admin. to .site., which has no login'; says 'priority. above 56'
