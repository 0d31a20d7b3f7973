# Traefik's file of options is no template, so nothing fills its placeholder.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml edge' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.2
    configs: [{source: options, target: /etc/traefik/traefik.yml}]
configs:
  options: {name: options-1, file: ./traefik.yml}
END
put traefik.yml <<'END'
log: {level: '{{ env "LEVEL" }}'}
providers: {file: {directory: /etc/traefik}}
END
run check --format json
holds 'any(it["rule"] == "template-not-filled" for it in errors + warnings)'
