# The short form always uses the routing mesh, so it cannot replace a range in host mode (moby/moby#32551).
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports:
      - target: 7000-7003
        published: 7000-7003
        mode: host
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check; exits 1
says 'each port|per port|every port|host mode|mesh'
lacks '7000-7003:'

# In the routing mesh, the short form keeps the protocol and both ranges.
sed -i 's/mode: host/protocol: udp/; s/published: .*/published: 8000-8003/' stack.yml
run check; says '"8000-8003:7000-7003/udp"'; lacks '7000-7003:|:8000-8003'
