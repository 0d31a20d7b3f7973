# Secrets and the limits have their own lines above the verdict. `-v` says what was assumed.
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
run check -v; says 'assumed one node'
run check; says 'inspect. will show POSTGRES_PASSWORD'; says 'Not checked: [0-9] inputs? from outside'
out=$(grep 'no errors or warnings' <<< "$out"); lacks 'POSTGRES_PASSWORD|assumed|images'
