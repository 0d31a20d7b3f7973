# The update that services with one task share is described once, and the table shows those that differ.
. "$LIB/lib.sh"
once() { [ "$(grep -o 'down for 12s' <<< "$out" | wc -l)" = 1 ] || fail "the common case is not said once"; }
put stack.yml <<'YAML'
services:
  api: {image: "example/api:1.0"}
  cache: {image: "example/cache:1.0"}
YAML
run plan; exits 0; once; says 'SERVICE TASKS shop_api 1/1 shop_cache 1/1 Next update: each service is down'

cat >> stack.yml <<'YAML'
  slow: {image: "example/slow:1.0", healthcheck: {test: [CMD, "true"], interval: 20s}}
  web: {image: "example/web:1.0", deploy: {replicas: 2}}
YAML
run plan; once; says 'shop_slow 1/1 down for 2[0-9]s shop_web 2/2 1 of 2 up, takes ~35s shop_api 1/1 shop_cache 1/1 Next'
says 'each of the last 2 services'
run plan --format markdown; says 'each of the last 2 services is down for 12s'
