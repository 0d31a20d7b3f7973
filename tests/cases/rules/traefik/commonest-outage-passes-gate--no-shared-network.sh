# It is an error only while the proxy is known.
. "$LIB/proxy_site.sh"
site
sed -i 's/edge/inner/' shop.yml
only_error traefik-network-unshared
sed -i 's|image: traefik|image: registry.example.org/traefik|' edge.yml
run check; exits 0; says 'do not share a network'
