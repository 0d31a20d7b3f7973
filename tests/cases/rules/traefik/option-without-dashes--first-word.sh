# Traefik 2.11.2 and 3.7.1 end with "command not found".
. "$LIB/proxy_site.sh"
site
echo '    command: [api.dashboard=true]' >> edge.yml
only_error traefik-provider-mismatch; says 'no dashes'
