# Git says which files of a large mount to compare. An edit counts whether or not it is staged.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.28
    volumes: ["./conf:/etc/nginx/conf.d:ro"]
END
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
mkdir conf
for site in $(seq 250); do echo 'server { listen 80; }' > "conf/site$site.conf"; done
commit

touch conf/site1.conf
run diff HEAD --fail-on warning
exits 0; lacks mounted-config-changed

echo 'server { listen 80; gzip on; }' > conf/site200.conf
run diff HEAD --fail-on warning
exits 1; says mounted-config-changed; says site200.conf; lacks site1.conf

git add conf
run diff HEAD --fail-on warning
exits 1; says mounted-config-changed; says site200.conf; lacks site1.conf
