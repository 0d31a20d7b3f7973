# Functions for the cases about nearly full swarms.
. "$LIB/lib.sh"

# nodes SSD OTHER: two nodes with 8 GiB each. Only the first has an SSD.
nodes() {
    printf 'nodes:\n  %s: {role: manager, memory: 8GiB, labels: {disk: ssd}}\n  %s: {memory: 8GiB}\n' "$1" "$2" > nodes.yml
}

# service NAME MEMORY [CONSTRAINT]: prints a service that reserves this much.
service() {
    printf '  %s:\n    image: example/%s:1.4\n    deploy:\n      resources: {reservations: {memory: %s}}\n' "$1" "$1" "$2"
    [ -z "${3:-}" ] || printf '      placement: {constraints: [%s]}\n' "$3"
}

# Prints a service that needs most of the node with the SSD.
search() { service search 6G 'node.labels.disk == ssd'; }

# Asserts that `check` and `plan` only warn.
only_warns() {
    run check; exits 0; says placement-order-dependent
    run plan; exits 0; says random
}
