# A repair inside a config needs a new name, unless the deploy gives it one. Other helps also name their second step.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'server { location / { proxy_pass http://tasks.api:8000; } }' > site.conf
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    configs: [{source: site, target: /etc/nginx/conf.d/site.conf}]
  api:
    image: example/api:1.0
    environment: ['DB_PASSWORD="changeme"']
    labels: ['traefik.http.routers.api.rule=Host(`api.example.org`)']
configs:
  site: {file: ./site.conf}
END
run check --show all
says 'treats a path; a config .{20,30} needs a new name'; says 'also add .traefik.http.services'; says 'changes the secret'
sed -i 's/{file:/{name: "site-${HASH:-1}", file:/' stack.yml
run check --show all; says 'for the address'; lacks 'treats a path; a config'
echo '  banner: {data: Welcome}' >> stack.yml
run check --show all; says 'replace .data. with .file'
