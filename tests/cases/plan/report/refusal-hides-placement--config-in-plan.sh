# A config is missing, and the tasks do not fit. `plan` names both.
. "$LIB/lib.sh"
printf 'nodes: {m1: {role: manager, cpus: 2}}\nconfigs: []\n' > nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    deploy: {replicas: 6, resources: {reservations: {cpus: "1"}}}
    configs: [item]
configs:
  item: {external: true}
END
run plan; exits 1; says missing-external-config; says 'will stay pending|unplaceable-task'
