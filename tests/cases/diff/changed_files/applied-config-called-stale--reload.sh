# The script tells nginx to reload its configuration.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i 's|example/web:1.4|nginx:1.28\n    volumes: ["./conf:/etc/nginx/conf.d:ro"]|' stack.yml
echo 'server { listen 80; }' | put conf/site.conf
echo 'docker exec "$(docker ps -q -f name=shop_web)" nginx -s reload' >> deploy.sh; commit
echo 'server { listen 80; gzip on; }' > conf/site.conf
run diff HEAD; says '^✓'
