# Secrets and assumed nodes have their own lines below the verdict.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:16.4
    environment: {POSTGRES_PASSWORD: "${PASSWORD:?}"}
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: {}}
END
commit
run check; says '1 secret is passed'; says 'assumed one node'
out=$(grep 'no problems' <<< "$out"); says 'images not checked'; lacks 'secret|assumed'
