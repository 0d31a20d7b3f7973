# Traefik listens on 8080 only if an option opens that port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.7
    command: [--api.dashboard=true, "--entrypoints.web.address=:80"]
    ports: ["8080:8080"]
END
run check --format json stack.yml
holds 'sum(it["rule"] == "image-port-not-exposed" for it in warnings) == 1'
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.7
    command: [--api.dashboard=true, "--entrypoints.web.address=:8080"]
    ports: ["8080:8080"]
END
run check --format json stack.yml
holds 'sum(it["rule"] == "image-port-not-exposed" for it in warnings) == 0'
