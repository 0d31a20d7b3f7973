# A comment and the command below it have slipped out of a script together. No fix makes the command an item.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    command:
      - sh
      - -c
      - |
        prepare
      # Start the server
      exec serve
END
run check; says 'block|text above'
run check --fix --unsafe-fixes
! grep -q -- '- exec serve' stack.yml || fail "the fix has taken the line out of its script"
