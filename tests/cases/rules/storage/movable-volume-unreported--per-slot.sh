# A slot can move to another node, where its volume is empty.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n  w2: {}\n' | put nodes.yml
put stack.yml <<'END'
services:
  db:
    image: mongo:8.0.4
    volumes: ["records:/data/db"]
    deploy: {replicas: 3}
volumes:
  records: {name: "records-{{.Task.Slot}}"}
END
run check stack.yml --format json
holds 'any(it["rule"] == "local-volume-unpinned" for it in warnings)'
