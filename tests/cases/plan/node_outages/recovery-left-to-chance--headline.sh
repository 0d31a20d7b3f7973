# `big` fits only on elm. If Swarm moves `small` there first, no room is left.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  big: {image: "example/big:1.0", deploy: {resources: {reservations: {cpus: "2"}}}}
  small: {image: "example/small:1.0", deploy: {resources: {reservations: {cpus: "1"}}}}
YAML
put nodes.yml <<'YAML'
nodes:
  oak: {role: manager, availability: drain}
  ash: {cpus: 4}
  elm: {cpus: 2}
  fir: {cpus: 1}
services:
  shop_big: {image: "example/big:1.0", replicas: 1}
  shop_small: {image: "example/small:1.0", replicas: 1}
tasks:
  - {service: shop_big, node: ash}
  - {service: shop_small, node: ash}
YAML
run plan --drain ash; exits 0
verdict '!'; says '! shop: whether all tasks will recover if ash is drained depends on chance'; says 'left pending'
