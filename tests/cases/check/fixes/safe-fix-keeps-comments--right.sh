# Comments above and beside the names fit into a list, so plain `--fix` still repairs this `depends_on`.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    depends_on:
      # The schema must exist first.
      db:
        condition: service_healthy
      cache:  # Only for sessions.
        condition: service_started
  db: {image: "example/db:1.0"}
  cache: {image: "example/cache:1.0"}
END
commit
run check; exits 1; says 'depends_on'
run check --fix; exits 0
! grep -q '^[^#]*condition' stack.yml || fail "the long form is still there"
[ "$(grep -cE 'schema must exist|Only for sessions' stack.yml)" = 2 ] || fail "the fix dropped a comment"
