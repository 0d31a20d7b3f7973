# A new major version can't read a copy of the old volume, so the help must not suggest one.
. "$LIB/lib.sh"
stack() {
    put stack.yml <<END
services:
  db:
    image: $1
    volumes: ["$2:$target"]
    deploy: {placement: {constraints: [node.hostname == db-1]}}
volumes: {$2: {}}
END
}
echo 'docker stack deploy -c stack.yml shop' > deploy.sh

target=/var/lib/postgresql/data
stack postgres:15.8 data; commit
stack postgres:17.2 fresh
run diff HEAD; says 'data-left-behind'; says 'dump the data'; lacks 'copy|copied'
stack postgres:15.9 fresh
run diff HEAD; says 'copy the data'; lacks 'dump'

target=/data/db
stack mongo:6.0 data; commit
stack mongo:8.0 fresh
run diff HEAD; says 'deploy version 7'; lacks 'copy|copied'
