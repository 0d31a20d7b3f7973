# However many stacks `--fix` repairs, it simulates their whole swarm equally often. Otherwise, its time is quadratic.
. "$LIB/lib.sh"
printf 'nodes:\n  alder: {role: manager, memory: 8GiB}\n' > nodes.yml

# repair COUNT: repairs that many rejected stacks, and sets `searches` to the number of simulations of all of them.
repair() {
    : > deploy.sh
    for ((number = 1; number <= $1; number++)); do
        echo "docker stack deploy -c app$number.yml app$number" >> deploy.sh
        put "app$number.yml" <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {resources: {reservations: {memory: 1G}}}
    environment:
      DEBUG: true
END
    done
    SWARM_PLAN_LOG=debug run check --fix
    exits 0
    says "fixed $1 problems"
    says "searching for a placement of $1 stacks"
    searches=$(grep -c "searching for a placement of $1 stacks" <<< "$out")
}

repair 3
few=$searches
repair 6
[ "$searches" = "$few" ] || fail "the swarm is simulated $few times for 3 stacks, but $searches times for 6"
