# A failure and a maintenance also take a port in host mode away from its address.
. "$LIB/lib.sh"
printf 'nodes:\n  alder: {role: manager}\n  birch: {role: manager}\n  cedar: {role: manager}\n' > nodes.yml
put stack.yml <<'END'
services:
  gate:
    image: example/gate:1.0
    ports: [{target: 443, published: 443, mode: host}]
    deploy: {placement: {constraints: [node.role == manager]}}
END
for options in '' '--down alder' '--down alder --format markdown' --maintenance; do
    run plan $options -n nodes.yml -c stack.yml shop; exits 0; says 'port 443 will move away|ports closed here: 443|no longer answer on port 443'
done
run plan --down alder --format json -n nodes.yml -c stack.yml shop
holds 'report["what_if"]["moves"][0]["moved_ports"] == [443] and report["summary"]["verdict"] == "doubtful"'
