# The unknown file may turn the dashboard off, so it is no error. But it must not vanish.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  gate:
    image: traefik:v3.6
    command: [--api.insecure=true]
    ports: ["8080:8080"]
END
put deploy.sh <<< 'docker stack deploy -c stack.yml -c "$(find-overrides)" shop'
commit
run check --format json
holds 'any(it["rule"] == "insecure-admin-interface" for it in warnings)'
