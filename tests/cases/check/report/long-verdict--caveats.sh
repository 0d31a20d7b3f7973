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
run check; says 'value of .POSTGRES_PASSWORD'; says 'images use --images'; says 'assumed one node'
out=$(grep 'no errors or warnings' <<< "$out"); lacks 'POSTGRES_PASSWORD|assumed|images'
