# A service has more mounts than are compared with its paths. The report names that limit, but not below it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack() {
    printf 'services:\n  site:\n    image: example/site:1.4\n    volumes:\n'
    seq -f '      - {type: tmpfs, target: /cache/%g}' "$1"
}
stack 100 > stack.yml
run check; lacks 'stops at'
stack 101 > stack.yml
run check; says 'stack.yml .swarm-plan stops at 100 paths and mounts of a service'
