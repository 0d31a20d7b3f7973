# A repair has a tick, also if the mistake has hidden the mode of a service. A harmful edit next to it does not.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == w1]}}
  agent:
    image: example/agent:1
    dploy: {mode: global}
secrets: {password: {external: true}}
volumes: {data: {}}
END
commit
sed -i s/dploy/deploy/ stack.yml
run diff HEAD --fail-on warning; exits 0; verdict ✓
sed -i s/postgres:16/postgres:17/ stack.yml
run diff HEAD; exits 0; verdict '!'; says 'warning: PostgreSQL 17'
run check --new --fail-on warning; exits 1
