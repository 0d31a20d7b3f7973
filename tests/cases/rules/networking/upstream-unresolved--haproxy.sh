# HAProxy exits if a server does not resolve, unless `init-addr` lets it start.
. "$LIB/lib.sh"
printf 'backend site\n  server one reports:8000\n' | put haproxy.cfg
put stack.yml <<'END'
services:
  front:
    image: haproxy:3.2
    configs: [{source: site, target: /usr/local/etc/haproxy/haproxy.cfg}]
configs:
  site: {file: ./haproxy.cfg}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "nginx-upstream-unresolved" for it in warnings) == 1'
says 'unless the node resolves'
sed -i 's/8000/8000 init-addr libc,none/' haproxy.cfg
run check --format json stack.yml
holds 'sum(it["rule"] == "nginx-upstream-unresolved" for it in warnings) == 0'
