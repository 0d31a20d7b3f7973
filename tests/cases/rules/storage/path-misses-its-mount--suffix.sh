# The command reads a file whose name differs from the target of the config in its last suffix.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    command: [serve, --config=/etc/shop/site.yaml]
    configs: [{source: site, target: /etc/shop/site.yml}]
configs:
  site: {external: true}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "path-misses-mount" for it in warnings) == 1'
