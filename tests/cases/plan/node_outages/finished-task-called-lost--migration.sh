# A migration has ended long before its node fails, so there is nothing to recover. A server with the same policy stays down.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  schema:
    image: example/api:1.4
    command: [alembic, upgrade, head]
    deploy:
      restart_policy: {condition: none}
      placement: {constraints: [node.hostname == w1]}
END
run plan -s shop -v; says 'runs once'; lacks 'will not recover|is down|stays down|down for [0-9]+s:'
run plan -s shop --down w1; exits 0; says 'no task will be affected'

sed -i 's/command: .*/ports: ["80:80"]/' stack.yml
run plan -s shop; says 'w1 1 stays down: schema'
run plan -s shop --down w1; exits 1
