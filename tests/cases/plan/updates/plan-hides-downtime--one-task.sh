# Each service has its downtime in its own row, also if others have the same.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
put stack.yml <<'YAML'
services:
  api: {image: "example/api:1.0"}
  cache: {image: "example/cache:1.0"}
YAML
run plan; exits 0; says 'api 1/1 m1 down for 15s .*cache 1/1 m1 down for 15s'

cat >> stack.yml <<'YAML'
  slow: {image: "example/slow:1.0", healthcheck: {test: [CMD, "true"], interval: 20s}}
  web: {image: "example/web:1.0", deploy: {replicas: 2}}
YAML
run plan; says 'cache 1/1 m1 down for 15s .*slow 1/1 m1 down for [23][0-9]s .*web 2/2 m1 ×2 1 of 2 stays up'
says 'takes 35s. Each service updates stop-first, 1 task at a time'
run plan --format markdown; says 'cache \| 1/1 \| m1 \| down for 15s'
