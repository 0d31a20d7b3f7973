# The variable in a config's name is also the version of the database, so the help does not advise raising it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:${PG_VERSION:-16}
    configs: [conf]
configs:
  conf:
    name: pg${PG_VERSION:-16}-conf
    file: ./db.conf
END
echo 'max_connections = 100' > db.conf
commit
echo 'max_connections = 200' > db.conf
run diff HEAD; exits 1; says 'PG_VERSION:-16\}-conf.v2'; lacks 'raise `PG_VERSION`'
