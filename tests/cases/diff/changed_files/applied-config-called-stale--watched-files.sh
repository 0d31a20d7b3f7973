# Prometheus watches its targets, and Caddy its Caddyfile. Rules, alerts and env files are read only at the start.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
put stack.yml <<'END'
services:
  metrics: {image: "prom/prometheus:v3.5.0", volumes: ["./metrics:/etc/prometheus"]}
  charts: {image: "grafana/grafana:12.1.0", volumes: ["./charts:/etc/grafana/provisioning"]}
  proxy: {image: "caddy:2.10", command: caddy run -w, volumes: ["./proxy:/etc/caddy"]}
END
echo '- targets: [old.example.org]' | put metrics/targets.yml
echo 'groups: [{name: old}]' | put metrics/rules.yml
echo '{"name": "old"}' | put charts/alerting/alerts.json
echo 'old.example.org' | put proxy/Caddyfile
echo 'SITE=old' | put proxy/site.env
commit
sed -i s/old/new/ metrics/targets.yml proxy/Caddyfile
run diff HEAD; verdict ✓
sed -i s/old/new/ metrics/rules.yml charts/alerting/alerts.json proxy/site.env
run diff HEAD; says 'rules.yml` has changed, but'; says 'also:.*alerts.json'; says 'also:.*site.env'
