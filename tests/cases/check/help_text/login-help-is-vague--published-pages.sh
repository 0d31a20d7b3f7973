# The help names the settings for a login, and a route that would stay open without the port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  logs:
    image: amir20/dozzle:v8.13.0
    ports: ["8080:8080"]
    deploy:
      labels:
        traefik.http.routers.logs.rule: Host(`logs.lan`)
        traefik.http.services.logs.loadbalancer.server.port: "8080"
  registry:
    image: registry:2.8.3
    ports: ["5000:5000"]
END
run check; says DOZZLE_AUTH_PROVIDER=simple; says REGISTRY_AUTH=htpasswd; once 'Traefik route'
sed -i -e '/dozzle/a\    environment: [DOZZLE_AUTH_PROVIDER=simple]' -e '$a\    environment: [REGISTRY_AUTH=htpasswd]' stack.yml
run check; lacks insecure-admin-interface
