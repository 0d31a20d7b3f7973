# A route, or a call from another stack, shows that a service is meant to stay up. A step in a plain image is not.
. "$LIB/lib.sh"
put shop.yml <<'END'
x-limited: &limited {condition: on-failure, max_attempts: 3}
services:
  web:
    image: example/web:1.4
    networks: [edge]
    deploy:
      restart_policy: *limited
      labels: ["traefik.http.routers.web.rule=Host(`shop.example.org`)", traefik.http.services.web.loadbalancer.server.port=80]
  api: {image: example/api:1.4, networks: [edge], deploy: {restart_policy: *limited}}
  setup: {image: alpine:3.21, command: [chown, "70", /data], deploy: {restart_policy: *limited}}
networks: {edge: {external: true}}
END
put blog.yml <<'END'
services:
  blog: {image: example/blog:1.4, environment: {API_URL: "http://shop_api:8000"}, networks: [edge]}
networks: {edge: {external: true}}
END
printf 'docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n' | put deploy.sh
run check --format json
holds 'sorted(it["message"].split("`")[1] for it in warnings if it["rule"] == "restart-max-attempts") == ["api", "web"]'
