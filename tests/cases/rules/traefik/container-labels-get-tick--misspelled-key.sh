# The provider for containers decodes labels in the same way.
. "$LIB/proxy_site.sh"
site
sed -i 's/swarm:/docker:/' traefik.yml
sed -i '/deploy:/d; s/  labels:/labels:/' shop.yml
run check; exits 0; says 'Not checked.*containers of till'
sed -i 's/entrypoints/entrypoint/' shop.yml
only_error traefik-label-unknown
