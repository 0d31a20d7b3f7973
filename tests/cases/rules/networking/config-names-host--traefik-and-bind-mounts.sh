# Hosts in the files of Traefik, in a mounted directory and in an env file. A finding names the line, but not the password.
. "$LIB/lib.sh"
put routes.yml <<'END'
http:
  services:
    shop:
      loadBalancer:
        sticky: {cookie: {}}
        servers: [{url: "http://web:8080"}]
END
put login.toml <<'END'
[http.middlewares.members.forwardAuth]
address = "http://gate:k7Qw2-xv9Lm@login:4180/verify"
END
put caddy/Caddyfile <<< $':80 {\n\treverse_proxy login:4180\n}'
put web.env <<< 'LOGIN_HOST=login'
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.2
    configs: [{source: routes, target: /routes/shop.yml}, {source: login, target: /routes/login.toml}]
  pages: {image: "caddy:2.10", volumes: ["./caddy:/etc/caddy"]}
  web: {image: "example/web:1.4", env_file: web.env, deploy: {replicas: 2}}
  login: {image: "example/login:2.2", networks: [inner]}
networks:
  inner: {}
configs:
  routes: {file: ./routes.yml}
  login: {file: ./login.toml}
END
run check --format json -c stack.yml shop
says '`proxy` cannot keep a client on one task of `web`'; says 'line 6 of `routes.yml`'
says '`proxy` cannot connect to `login`'; says 'line 2 of `login.toml`'; lacks 'k7Qw2'
says '`pages` cannot connect to `login`'; says 'line 2 of `Caddyfile`'
says '`web` cannot connect to `login`'
