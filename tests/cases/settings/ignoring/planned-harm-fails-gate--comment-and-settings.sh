# A deleted service, its route and its caller are one finding. The printed comment accepts it, and so do the settings.
. "$LIB/lib.sh"
echo 'docker stack deploy --prune -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1
    environment:
      API_URL: http://api:8000
  api:
    image: example/api:1
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.api.rule=Host(`api.example.org`)
        - traefik.http.services.api.loadbalancer.server.port=8000
END
commit
gates() { run check --new --fail-on warning; exits "$1"; run diff HEAD --fail-on warning; exits "$1"; }
sed -i '/^  api:/,$d' stack.yml
run check --new --format json; holds 'len(errors + warnings) == 1'
gates 1; says API_URL; says 'api.example.org will no longer be reachable'
line=$(grep -oPm 1 'stack.yml:\K\d+' <<< "$out")
sed -i "${line}i $(grep -o '# swarm-plan: ignore[^`]*' <<< "$out")" stack.yml
gates 0; verdict ✓; says 'api will be removed'

git checkout -q .
sed -i s/api.example/data.example/ stack.yml
gates 1
printf '[rules]\nroute-removed = "off"\n' > swarm-plan.toml
gates 0; verdict ✓
