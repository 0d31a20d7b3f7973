# A firewall under `defaults` applies to each node that has none.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
put nodes.yml <<'END'
defaults:
  firewall: [22/tcp]
nodes:
  m1: {role: manager, memory: 8GiB, firewall: [{from: cluster, ports: [2377/tcp, 7946, 4789/udp]}]}
  w1: {role: worker, memory: 8GiB}
END
run check --format json
holds '{it["rule"] for it in errors + warnings} == {"required-port-closed"}'
holds 'all("w1" in it["message"] for it in errors + warnings)'
