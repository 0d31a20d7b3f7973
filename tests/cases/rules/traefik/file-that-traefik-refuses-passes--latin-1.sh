# Traefik 3.7.1 does not start with such a byte, even in a comment.
. "$LIB/proxy_site.sh"
site
printf '# B\xfcro\n' >> traefik.yml
only_error traefik-file-invalid; says 'UTF-8'; says 'line 6'
