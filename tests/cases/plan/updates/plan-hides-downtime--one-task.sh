# Each service has its downtime in its own row, also if others have the same.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
put stack.yml <<'YAML'
services:
  api: {image: "example/api:1.0"}
  cache: {image: "example/cache:1.0"}
YAML
run plan; exits 0; says 'DURING AN UPDATE shop_api 1/1 down for 12s shop_cache 1/1 down for 12s'

cat >> stack.yml <<'YAML'
  slow: {image: "example/slow:1.0", healthcheck: {test: [CMD, "true"], interval: 20s}}
  web: {image: "example/web:1.0", deploy: {replicas: 2}}
YAML
run plan; says 'shop_cache 1/1 down for 12s shop_slow 1/1 down for 2[0-9]s shop_web 2/2 1 of 2 stays up'
run plan --show updates; says 'shop_web: stop-first, 1 task at a time, takes about 35s'
run plan --format markdown; says 'cache \| 1/1 \| down for 12s \|'
