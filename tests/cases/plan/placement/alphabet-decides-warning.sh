# Names decide which service of an overfull stack gets the error, but not whether there is also a warning.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  m1: {role: manager, cpus: 7, memory: 7GiB}
  w1: {cpus: 9, memory: 9GiB}
END

# Prints a service with the given name, number of replicas and reservation.
reserving() {
    echo "  $1: {image: 'example/app:1.4', deploy: {replicas: $2, resources: {reservations: {$3}}}}"
}

for names in 'elm oak yew' 'elm yew oak' 'oak elm yew' 'oak yew elm' 'yew elm oak' 'yew oak elm'; do
    set -- $names
    put stack.yml <<END
services:
$(reserving "$1" 2 'memory: 4G')
$(reserving "$2" 1 'memory: 6G')
$(reserving "$3" 1 'memory: 4G')
END
    run check stack.yml --format json
    holds '[it["rule"] for it in errors] == ["unplaceable-task"]'
    holds 'not any(it["rule"] == "placement-order-dependent" for it in warnings)'
    run plan stack.yml; exits 1; says 'do not fit in any order'; lacks placement-order-dependent

    # A service that fits on no node takes no room, so it does not hide the risk for the others.
    put stack.yml <<END
services:
$(reserving "$1" 1 'memory: 20G')
$(reserving "$2" 1 'memory: 8G')
$(reserving "$3" 1 'memory: 4G')
END
    run check stack.yml; exits 1; says placement-order-dependent
done
