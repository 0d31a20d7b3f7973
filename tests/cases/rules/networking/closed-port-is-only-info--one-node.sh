# Clients cannot use this published port on birch. `ports` warns about this, so `check` does too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: ["443:443"]
END
put nodes.yml <<'END'
nodes:
  alder: {role: manager, open_ports: [2377/tcp, 7946/tcp, 7946/udp, 4789/udp, 443/tcp]}
  birch: {open_ports: [7946/tcp, 7946/udp, 4789/udp]}
END
run check --format json
exits 0
holds 'any(it["rule"] == "required-port-closed" for it in warnings)'
comment=$(grep -o '# swarm-plan: [^`]*' <<< "$stdout")
sed -i "/443:443/s/$/ $comment/" stack.yml
run check
verdict ✓
