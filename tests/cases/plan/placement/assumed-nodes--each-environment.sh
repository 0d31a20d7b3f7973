# The workers of production say nothing about staging. They lack the files of the machine that deploys.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", volumes: ["./site:/site"]}}' | put staging/stack.yml
put production/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./site:/site"]
    deploy: {placement: {constraints: [node.role == worker]}}
END
run check --format json; holds '[it["path"] for it in warnings] == ["production/stack.yml"]'
run plan staging --show nodes; says 'one node'
