# Swarm fills in the template before Traefik gets the file.
. "$LIB/proxy_site.sh"
site
sed -i '/traefik.yml/d' edge.yml
cat >> edge.yml <<'END'
    environment: {LEVEL: INFO}
    configs: [{source: options, target: /etc/traefik/traefik.yml}]
configs:
  options: {file: ./traefik.yml, template_driver: golang}
END
printf 'log:\n  level: {{ env "LEVEL" }}\n' >> traefik.yml
run check; exits 0
sed -i 's/, template_driver: golang//' edge.yml
run check; exits 1; says 'only dynamic configuration files are templates'
