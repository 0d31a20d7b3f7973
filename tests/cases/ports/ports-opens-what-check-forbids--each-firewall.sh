# A firewall that lets unnamed ports through has to block the port. The table marks its row, and joins a range.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  gate:
    image: traefik:v3.6
    command: [--api.insecure=true]
    ports: ["8079:80", "8080:8080", "9000-9009:9000-9009"]
END
run ports; says '8080/tcp shop_gate \(security risk: insecure-admin-interface\)'; says '8079/tcp shop_gate 8080'
says '9000-9009/tcp'; says 'allow 2377/tcp.* only between them'; lacks 'cluster management'
printf 'nodes:\n  m1: {role: manager, address: 192.168.7.1}\n' | put nodes.yml
run ports; says '8079/tcp'
run ports --as docker-user; exits 0; says 'ctorigdstport 8080 --ctdir ORIGINAL -j DROP'; lacks 'ctorigdstport 8079'
run ports --as nftables; says 'proto-dst 8080 counter drop'
run ports --as terraform-aws; says 'leave out 8080/tcp'; says 'port *= 8079'; lacks 'port *= 8080'
run ports --as ufw; says 'cannot block 8080/tcp'
