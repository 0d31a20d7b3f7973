# Nothing deploys this file, and Docker would reject its version, so only Compose can be running it. Compose gives
# `deploy.labels` to no container, so the fix leaves the labels where the proxy reads them.
. "$LIB/lib.sh"
put notes.compose.yml <<'END'
version: "2.4"
services:
  notes:
    image: example/notes:3.0
    container_name: notes
    restart: unless-stopped
    labels:
      caddy: notes.example.org
      caddy.reverse_proxy: "{{upstreams 3000}}"
    networks: [caddy]
    deploy:
      resources:
        limits: {memory: 1g}
networks:
  caddy: {external: true}
END
put proxy-stack.yml <<'END'
services:
  proxy:
    image: lucaslorentz/caddy-docker-proxy:2.10
    ports: ["80:80", "443:443"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    networks: [caddy]
    deploy: {placement: {constraints: [node.role == manager]}}
networks:
  caddy: {external: true}
END
commit
run check --fix --unsafe-fixes; says 'not fixed.*Compose'
grep -q '^    labels:' notes.compose.yml || fail 'the fix has moved the labels to `deploy.labels`'
