# Compose also scales with `deploy.replicas`, and the README starts the file with Compose. Nothing points to a swarm,
# so no error is certain.
. "$LIB/lib.sh"
put README.md <<'END'
# Shop

Start it with:

```sh
docker compose up -d
```
END
put docker-compose.yml <<'END'
services:
  queue:
    image: example/queue:2.1
    healthcheck: {test: [CMD, /bin/ready]}
  worker:
    image: example/worker:1.3
    platform: linux/amd64
    restart: always
    depends_on:
      queue: {condition: service_healthy}
    deploy:
      mode: replicated
      replicas: 4
END
commit
attempt check --format short
lacks ": error: "
[ "$code" != 1 ] || fail "a project that only Compose runs fails the check"
