# The stack was put together from the part, whose image is still a variable. They do not compete for the port.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put docker-stack.yml <<'END'
services:
  board:
    image: example/board:2.1
    ports: ["3000:3000"]
    deploy: {replicas: 1, labels: {role: board}}
  probe:
    image: example/probe:1.0
END
put parts/first/docker-stack.yml <<'END'
services:
  board:
    image: ${BOARD_IMAGE}
    ports: ["3000:3000"]
    deploy: {replicas: 1}
END
commit
run check -n nodes.yml --format json
holds 'len(report["stacks"]) == 2'
holds 'all("port" not in it["rule"] for it in errors + warnings)'
