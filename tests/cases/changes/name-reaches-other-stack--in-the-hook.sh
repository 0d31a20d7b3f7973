# The commit removes a service that an untouched stack calls. The hook reports the call.
. "$LIB/lib.sh"
put db.yml <<'END'
services:
  cache: {image: "example/cache:7.2", networks: [inner]}
  queue: {image: "example/queue:3.1", networks: [inner]}
networks: {inner: {name: inner}}
END
put app.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment: {CACHE_URL: "redis://db_cache:6379"}
    networks: [inner]
networks: {inner: {external: true}}
END
printf 'docker stack deploy -c db.yml db\ndocker stack deploy -c app.yml app\n' > deploy.sh
commit
sed -i '/cache:/s/, networks: \[inner\]//' db.yml; git add -A
hook db.yml; says 'app\.yml:4'
run diff HEAD --changed; says 'app\.yml:4'; lacks '^✓'
