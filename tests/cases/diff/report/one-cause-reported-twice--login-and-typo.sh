# A lost login that opens a dashboard is one finding. A misspelled key that hides a password is one error.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  gate:
    image: traefik:v3.7.1
    command: [--api, --providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      placement: {constraints: [node.role == manager]}
      labels:
        - traefik.enable=true
        - traefik.http.routers.board.rule=Host(`board.example.org`)
        - traefik.http.routers.board.service=api@internal
        - traefik.http.routers.board.middlewares=staff
        - traefik.http.middlewares.staff.forwardauth.address=https://id.example.org/check
        - traefik.http.services.board.loadbalancer.server.port=1
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
secrets: {password: {external: true}}
END
commit
sed -i /staff/d stack.yml
run check --new --format json; holds 'len(errors + warnings) == 1'
run diff HEAD; once 'warning:'; says 'board.example.org will lose its authentication'
git checkout -q .
sed -i s/environment/enviroment/ stack.yml
run diff HEAD; exits 1; once 'error:'; says unknown-key
