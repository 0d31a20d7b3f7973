# Only a restart or a reload applies a config. Scaling does not.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  metrics:
    image: prom/prometheus:v3.4.2
    volumes: ["./metrics:/etc/prometheus:ro"]
    deploy: {replicas: 1}
END
echo 'global: {scrape_interval: 30s}' | put metrics/prometheus.yml
echo '[]' > metrics/targets.json
commit
echo '[{}]' > metrics/targets.json
echo '# Ask first.' >> metrics/prometheus.yml
run diff HEAD; says '^✓'
sed -i s/30s/10s/ metrics/prometheus.yml
sed -i 's/replicas: 1/replicas: 2/' stack.yml
run diff HEAD; says 'prometheus.yml. has changed, but .metrics. will not restart'
sed -i 's/replicas: 2/replicas: 1/; s/3.4.2/3.5.0/' stack.yml
run diff HEAD; lacks 'has changed'
