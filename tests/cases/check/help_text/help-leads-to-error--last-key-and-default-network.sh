# The help leaves no empty key, names the network that Traefik uses, and is valid YAML.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put traefik.yml <<'END'
providers: {swarm: {endpoint: "tcp://socket:2375", network: public}}
entryPoints: {web: {address: ":80"}}
END
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    configs: [{source: options, target: /etc/traefik/traefik.yml}]
    networks: [admin, outer]
  web:
    image: example/shop:4.2
    networks: [inner]
    deploy:
      restart_policy:
        max_attempts: 3
      labels:
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.routers.web.entrypoints=private
        - traefik.http.services.web.loadbalancer.server.port=80
networks: {admin: {}, inner: {}, outer: {name: public}}
configs: {options: {file: traefik.yml}}
volumes:
  spare:
END
run check --show all
says 'remove .restart_policy. = help: or'; says 'remove .spare. and the key .volumes. = help: or'
says 'one of Traefik.s networks: .outer.'; says '":PORT"'
