# A forced update mounts the single file again, so the edit takes effect.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.28
    volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]
END
put deploy.sh <<'END'
#!/bin/sh
git pull
docker stack deploy -c stack.yml shop
docker service update --force shop_web
END
put site.conf <<< 'server { listen 80; }'
commit
put site.conf <<< 'server { listen 80; gzip on; }'
run diff HEAD --fail-on warning
exits 0; says '✓'
lacks 'mounted-config-changed'
