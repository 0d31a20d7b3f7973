# Swarm picks a port from 30000 to 32767 for `api`. The firewall needs that range although `web` has its first port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", ports: ["30000:80"]}
  api: {image: "example/api:1.4", ports: ["80"]}
END
run ports
says '30000/tcp shop_web'; says '30000-32767/tcp shop_api'
