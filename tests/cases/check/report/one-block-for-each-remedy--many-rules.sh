# A long report has a block for each rule with errors, and counts the warnings for which it has no room.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    privileged: true
    networks: [missing]
    secrets: [absent]
    configs: [unknown]
    environment: {DB_PASSWORD: Kx9-vTq27Lm4, DEBUG: true}
    stop_grace_period: 3 days
    deploy: {replica: 2}
END
run check; exits 1; says 'Not shown: 1 warning from key-ignored \(add --show problems\)'; lacks 'warning:'
[ "$(grep -c '^error: ' <<< "$out")" = 7 ] || fail 'a rule with errors has no block'
run check --show info; says 'warning: Swarm ignores `privileged`'
