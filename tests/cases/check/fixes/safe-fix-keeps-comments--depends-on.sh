# The safe fix turns a long `depends_on` into a list. The comments inside it are the user's text, and stay in the file.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    depends_on:
      db:
        # The schema must exist first.
        condition: service_healthy  # Slow on Mondays.
      cache:
        condition: service_started
  db: {image: "example/db:1.0"}
  cache: {image: "example/cache:1.0"}
END
commit
run check; exits 1; says 'depends_on'
run check --fix; exits 0
for comment in 'schema must exist' 'Slow on Mondays'; do
    grep -q "#.*$comment" stack.yml || fail "the fix dropped the comment \"$comment\""
done
