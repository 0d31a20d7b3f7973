# Advice that removes a service names those that still call it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web: {image: 'example/web:1.0', environment: {DB_HOST: db}}
  db: {image: 'mongo:7.0.14', volumes: ['data:/data/db']}
volumes: {data: {}}
END
commit
sed -i 's/^  db:/  store:/' stack.yml
run check --new; says 'service rm shop_db. just before the deploy; that will cut off .shop_web.* down until its replacement'
sed -i 's/HOST: db/HOST: store/' stack.yml
run check --new; says 'service rm shop_db'; lacks 'will cut off'
