# Each mistake at the top of the README is reported with the effect that the README names.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: manager, w1: worker}' > nodes.yml
echo 'name = shop' > site.ini
put stack.yml <<'YAML'
services:
  proxy:
    image: traefik:v3.7.1
    command: [--providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.0
    configs: [site]
    deploy:
      placement: {constraints: [node.platform.arch == x86_64]}
      labels: [traefik.enable=true, traefik.http.routers.web.rule=Host(`example.org`), traefik.http.services.web.loadbalancer.server.port=80]
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == w1]}}
configs: {site: {file: site.ini}}
secrets: {password: {external: true}}
volumes: {data: {}}
YAML
commit
run check; exits 0; says 'no errors or warnings'

# mistake EDIT FILE: makes this the only change.
mistake() { git checkout -q .; sed -i "$1" "$2"; }

mistake /node.hostname/d stack.yml
run check; says 'warning: if `db` starts on another node, its volume `data` will be empty'
rm nodes.yml
run check -v; says 'if you add a node, `db` might start there with an empty volume'

mistake s/x86_64/amd64/ stack.yml
run check; exits 1; says 'report the architecture `x86_64`'
run plan; exits 1; says ' web 0/1'

mistake 's/^      labels:/    labels:/' stack.yml
run check --fail-on warning; exits 1; says 'deploy\.labels'; says 404

mistake s/shop/store/ site.ini
run diff main; exits 1; says 'the content of config `shop_site` changed.*Docker will reject shop'

mistake s/postgres:16/postgres:17/ stack.yml
run diff main; exits 1; says 'PostgreSQL 17 will not start with data from PostgreSQL 16'
