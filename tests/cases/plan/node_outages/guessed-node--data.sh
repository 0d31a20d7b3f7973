# The plan puts the task on birch, but its data can just as well be on cedar.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {}, cedar: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  ledger:
    image: example/ledger:1.4
    volumes: ["rows:/data"]
    deploy: {placement: {constraints: [node.role == worker]}}
volumes:
  rows:
END
run plan; says 'birch 1 moves without data: ledger cedar 0 no outage, unless data is here'
run plan --drain cedar; exits 0; verdict '!'; says 'ledger might run on cedar, and would then move without its data'
run plan --drain birch; exits 1; says 'assumes that it runs on birch'
run plan --drain boss; says 'no task will be affected'
