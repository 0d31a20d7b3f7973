# The volume decides, whatever else changes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  ledger:
    image: postgres:15.6
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["tables:/var/lib/postgresql/data", "${DUMPS}:/dumps:ro"]
    deploy: {placement: {constraints: [node.hostname == oak]}}
volumes: {tables: {}}
END
commit
edit() { git checkout -q .; sed -i "$1" stack.yml; run diff HEAD; }
edit 's/15.6/16.4/; s,/dumps,/backups,'; says image-major-jump
edit 's/15.6/16.4/; s/ledger/books/'; says image-major-jump
edit 's/15.6/15.8/; s|trust|&, PGDATA: /var/lib/postgresql/data/next|'; says data-left-behind
edit 's|postgresql/data|postgresql|; s/15.6/18.1/; s/oak/elm/'; says 'another node'

# An unknown volume stays the same as long as its variable does.
edit "s/tables:\//\${TABLES}:\//"; lacks data-left-behind
commit
edit 's/15.6/16.4/'; says image-major-jump
edit 's/15.6/16.4/; s/TABLES/NEXT/'; lacks image-major-jump
edit 's/..TABLES./tables/'; lacks data-left-behind
