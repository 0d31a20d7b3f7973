# Swarm cannot update a config, so the help that edits Traefik's file asks for a new name.
. "$LIB/lib.sh"
put traefik.yml <<'END'
api: {insecure: true}
entryPoints: {web: {address: ":80"}}
providers: {swarm: {exposedByDefault: false}}
END
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6
    ports: ["80:80", "8080:8080"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    configs: [{source: settings, target: /etc/traefik/traefik.yml}]
    deploy:
      placement: {constraints: [node.role == manager]}
configs:
  settings: {file: ./traefik.yml}
END
run check stack.yml --select insecure-admin-interface; says 'api.*dashboard'; says 'new name'
