# A list in brackets has no room for the comments of the mapping that it replaces, so that fix needs `--unsafe-fixes`.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    depends_on: {
      db: {condition: service_healthy},  # The schema must exist first.
      cache: {condition: service_started}
      }
  db: {image: "example/db:1.0"}
  cache: {image: "example/cache:1.0"}
END
commit
run check --fix
exits 1
says 'drops a comment'
grep -q 'schema must exist' stack.yml || fail "the fix dropped a comment"
run check --fix --unsafe-fixes
exits 0
