# Each port of a range keeps its own `from`. A closed port is opened, and `--clients` says what it overrides.
. "$LIB/lib.sh"
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
put stack.yml <<'END'
services:
  broker:
    image: example/broker:1.4
    ports: ["1883-1884:1883-1884", "9100:9100", "8080:80"]
END
put nodes.yml <<'END'
defaults:
  firewall:
    allow:
      - {from: cluster, ports: [all]}
      - {from: 198.51.100.0/29, ports: [1883/tcp]}
      - {ports: [1884/tcp]}
      - {from: m1, ports: [9100/tcp]}
nodes:
  m1: {role: manager, address: 192.0.2.1}
  w1: {address: 192.0.2.2}
END
run ports --as docker-user
says '-s 198.51.100.0/29 [^#]*ctorigdstport 1883 '; says '-s 192.0.2.1/32 [^#]*ctorigdstport 9100 '
lacks 'ctorigdstport (1884|1883:1884|8080)'
for firewall in terraform-aws terraform-hetzner; do
    run ports --as "$firewall"; says '"198.51.100.0/29"'; says 'local.swarm_clients'
done
run ports --as ufw; says 'opens 1883/tcp only to [^#]*198.51.100.0/29. This firewall cannot'

run ports --as nftables --clients 203.0.113.0/24
says 'opens 1883/tcp only to [^#]*198.51.100.0/29. `--clients` overrides'; lacks 'elements = \{ 198'
