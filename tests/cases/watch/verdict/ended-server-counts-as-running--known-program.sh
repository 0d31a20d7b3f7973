# A failed health check keeps a server with `on-failure` down. Without one, that is rare, and only an info.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "nginx:1.27", deploy: {restart_policy: {condition: on-failure}}}
  api: {image: "example/api:1.2", healthcheck: {test: [CMD, /probe]}, deploy: {restart_policy: {condition: on-failure}}}
  queue: {image: "example/api:1.2", command: "php artisan queue:work", deploy: {restart_policy: {condition: on-failure}}}
  backup: {image: "postgres:17", command: [pg_dump, -h, db], deploy: {restart_policy: {condition: on-failure}}}
END
run check --show info --format json
holds '{it["service"]: it["severity"] for it in findings if it["rule"] == "server-stays-down"} == {"web": "info", "api": "warning", "queue": "info"}'
says 'fails its health check'; lacks 'restart of Docker'
