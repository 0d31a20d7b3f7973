# `arm64` is what a node reports as `aarch64`, and numbers keep their spelling.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    deploy: {placement: {constraints: [node.platform.arch == aarch64, node.labels.rack == 010]}}
END
echo 'nodes: {m1: {role: manager, arch: arm64, os: Linux, zone: 1, labels: {rack: 010}}}' > nodes.yml
run check --format json; holds 'not errors and not warnings'
run plan; verdict ✓; lacks 'swarm-plan:'
