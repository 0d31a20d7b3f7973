# Callees come first, a migration precedes the other users of its database, and a circle is one step.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1", depends_on: [api]}
  api: {image: "example/api:1", environment: {DB_HOST: db, WORKER_URL: "http://worker:80"}}
  worker: {image: "example/worker:1", environment: {API_URL: "http://api:80"}}
  migrate: {image: "example/schema:1", environment: {DB_HOST: db}, deploy: {mode: replicated-job}}
  db: {image: "example/db:1"}
END
run plan -c stack.yml shop; says 'db 1 any node 1 .*migrate 1 any node 2 .*api 1 any node 3 .*worker 1 any node 3 .*web 1 any node 4'
run plan -c stack.yml shop --show updates; says 'shop_api 1st ░[^ ]+ shop_db 1st'
run plan -c stack.yml shop --format json
holds 'report["safe_order"] == [["shop_db"], ["shop_migrate"], ["shop_api", "shop_worker"], ["shop_web"]]'
