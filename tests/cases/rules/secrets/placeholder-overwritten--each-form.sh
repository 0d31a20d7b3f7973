# A placeholder is harmless only if each service that gets it replaces it.
. "$LIB/lib.sh"
put start.sh <<'END'
#!/bin/sh
DB_PASSWORD=$(cat /run/secrets/db)
exec serve
END
echo DB_PASSWORD=PLACEHOLDER > app.env
put stack.yml <<'END'
services:
  url:
    image: example/web:1.4
    environment: ["DB_URL=postgres://shop:PLACEHOLDER@db.example.org/${DB:-shop}"]
    command: bash -c 'export DB_URL="$${DB_URL/PLACEHOLDER/$$(cat /db)}"; exec serve'
  script:
    image: example/web:1.4
    environment: {DB_PASSWORD: set-by-entrypoint}
    entrypoint: [sh, /start.sh]
    configs: [{source: start, target: /start.sh}]
  file:
    image: example/web:1.4
    env_file: app.env
    command: sh -c 'DB_PASSWORD=$$(cat /db) exec serve'
  default:
    image: example/web:1.4
    environment: {DB_PASSWORD: PLACEHOLDER}
    command: sh -c 'export DB_PASSWORD=$${DB_PASSWORD:-$$(cat /db)}; exec serve'
  first:
    image: example/web:1.4
    environment: &shared {DB_PASSWORD: PLACEHOLDER}
    command: sh -c 'export DB_PASSWORD=$$(cat /db); exec serve'
  second:
    image: example/web:1.4
    environment: *shared
configs:
  start: {file: ./start.sh}
END
run check --format json
holds '[it["range"]["start"]["line"] for it in findings if it["rule"].startswith("secret-in-")] == [17, 21]'
