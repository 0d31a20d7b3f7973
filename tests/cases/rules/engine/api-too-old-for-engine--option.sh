# `--engine` answers for one version of Docker, with or without an inventory. Otherwise the finding is info.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.4.1
    command: [--providers.swarm.exposedbydefault=false]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  console:
    image: portainer/portainer-ce:2.33.1
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "docker-api-too-old" for it in findings) == 2'
holds 'sum(it["rule"] == "docker-api-too-old" for it in warnings) == 0'
run check --format json --engine 29.1 stack.yml
holds 'sum(it["rule"] == "docker-api-too-old" for it in warnings) == 2'
run check --format json --engine 28.5.2 stack.yml
holds 'sum(it["rule"] == "docker-api-too-old" for it in findings) == 0'
echo 'nodes: {m1: {role: manager, engine: 28.5.2}}' | put nodes.yml
run check --format json -n nodes.yml --engine 29.7.2 stack.yml
holds 'sum(it["rule"] == "docker-api-too-old" for it in warnings) == 1'
attempt check --engine new stack.yml; exits 2; says 'a Docker version'
