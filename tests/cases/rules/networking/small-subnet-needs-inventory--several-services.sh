# The services of the default network need 15 addresses together, and an inventory does not repeat the finding.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", deploy: {replicas: 6}}
  api: {image: "example/api:1.0", deploy: {replicas: 6}}
networks:
  default:
    ipam: {config: [{subnet: 10.9.0.0/28}]}
END
is_reported_once='[it["rule"] for it in errors + warnings] == ["subnet-too-small"]'
run check --format json; holds "$is_reported_once"; says 'at least 15'
echo 'nodes: {m1: {role: manager, memory: 8GiB}}' > nodes.yml
run check --format json; holds "$is_reported_once"
