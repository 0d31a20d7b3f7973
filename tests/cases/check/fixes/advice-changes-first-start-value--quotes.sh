# PostgreSQL created its user with the quotes, and the client sends them too, so the pair works. Without the quotes the
# client is rejected. The finding says that an existing database keeps the old value, and `--fix` says so too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment:
      - DB_HOST=db
      - DB_USER="shop"
  db:
    image: postgres:17
    environment:
      - POSTGRES_USER="shop"
      - POSTGRES_PASSWORD=${DB_PASSWORD:?}
    volumes: [data:/var/lib/postgresql/data]
volumes:
  data: {}
END
commit
run check; says 'POSTGRES_USER'; says 'existing|already (deployed|running|initiali[sz]ed)|first start|keeps? (the|its) old|ignores a new'
run check --fix --unsafe-fixes
says 'fixed 2 problems'; says 'db. is already deployed, it keeps the old value of .POSTGRES_USER'
