# Traefik fills `{{ env "NAME" }}` in the files of its file provider by itself. The file works, and `--fix` must leave it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.2
    command: [--entrypoints.web.address=:80, --providers.file.filename=/etc/traefik/routes.yml]
    ports: ["80:80"]
    environment: {OFFICE: 192.0.2.0/24}
    configs: [{source: routes, target: /etc/traefik/routes.yml}]
configs:
  routes: {name: routes-1, file: ./routes.yml}
END
echo 'docker stack deploy -c stack.yml edge' > deploy.sh
put routes.yml <<'END'
http:
  middlewares:
    office:
      ipAllowList:
        sourceRange:
          - {{ env "OFFICE" }}
END
run check --format json
holds 'not any(it["rule"] == "template-not-filled" for it in errors + warnings)'
run check --fix --unsafe-fixes
if grep -q template_driver stack.yml; then fail "the fix added template_driver"; fi
