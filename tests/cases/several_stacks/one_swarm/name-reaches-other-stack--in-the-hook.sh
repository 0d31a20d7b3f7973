# A new stack takes a name that an untouched proxy calls. The hook reports the call.
. "$LIB/lib.sh"
stack() {
    printf 'services:\n  web:\n    image: example/%s:1.4\n    networks: [public]\n' "$1"
    printf '    deploy: {resources: {limits: {memory: 64M}}}\nnetworks:\n  public: {external: true}\n'
}
put site.conf <<'X'
server {
    listen 80;
    resolver 127.0.0.11;
    location / { proxy_pass http://web:8000; }
}
X
put proxy.yml <<'X'
services:
  nginx:
    image: nginx:1.27.2
    networks: [public]
    configs: [{source: site, target: /etc/nginx/conf.d/site.conf}]
configs:
  site: {file: ./site.conf, name: site_v1}
networks:
  public: {external: true}
X
stack shop > shop.yml
printf 'deploy:\n\tdocker stack deploy -c proxy.yml proxy\n\tdocker stack deploy -c shop.yml shop\n' > Makefile
commit
stack wiki > wiki.yml
printf '\tdocker stack deploy -c wiki.yml wiki\n' >> Makefile
git add -A
hook wiki.yml Makefile; says 'proxy\.yml:5'; lacks 'adds.* to.* shop'
