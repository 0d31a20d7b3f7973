# Since Docker 29.8, SSH keeps its port, and the node publishes no port of the service.
. "$LIB/lib.sh"
printf 'services:\n  git:\n    image: example/git:1.4\n    ports: ["22:22", "53:53/udp"]\n' > stack.yml
on_engine() {
    echo "nodes: {m1: {role: manager, memory: 8GiB, engine: $1}}" > nodes.yml
    run check --select node-service-port --format json
}
on_engine 28.5.2; holds 'len(warnings) == 1'; says 'block SSH'
on_engine 29.8.0; holds 'len(warnings) == 2'; says 'none of the ports'; lacks 'block SSH'
