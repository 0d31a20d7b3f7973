# The `/*` of a Caddy path starts no comment, so the lines after it count.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'shop.example.org {\n  reverse_proxy /* app:80\n  tls /run/secrets/cert /run/secrets/key\n}\n' > site.conf
put stack.yml <<END
services:
  proxy:
    image: example/proxy:1.0
    configs: [{source: site, target: /etc/site.conf}]
configs:
  site: {file: site.conf}
END
run check
says secret-file-path-mismatch
