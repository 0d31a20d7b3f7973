# A changed file is named once, even if two mounts of a service contain it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.28
    volumes: ["./conf:/etc/nginx:ro", "./conf/sites:/etc/nginx/conf.d:ro"]
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put conf/sites/shop.conf <<< 'server { listen 80; }'
commit
put conf/sites/shop.conf <<< 'server { listen 80; gzip on; }'
run diff HEAD
says mounted-config-changed
says '`conf/sites/shop.conf` has'
lacks 'shop.conf` and `conf/sites/shop.conf'
