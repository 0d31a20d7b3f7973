# Traefik drops a key without a value.
. "$LIB/proxy_site.sh"
site
sed -i 's/swarm: .*/swarm:/' traefik.yml
only_error traefik-without-swarm-mode
sed -i 's/swarm:/docker: {}/' traefik.yml
only_error traefik-without-swarm-mode
