# A container keeps the old version of a file that is mounted alone, so only a restart applies an edit.
. "$LIB/lib.sh"
echo 'server { listen 80; }' | put conf/site.conf
# edit_with MOUNT COMMAND: edits the file in a repository that runs the command after its deploy.
edit_with() {
    printf 'services:\n  web:\n    image: nginx:1.28\n    volumes: ["%s"]\n' "$1" > stack.yml
    printf 'docker stack deploy -c stack.yml shop\n%s\n' "$2" > deploy.sh
    commit
    echo 'gzip on;' >> conf/site.conf
    run check --new --format json
}
is_stale='any(it["rule"] == "mounted-config-changed" for it in warnings)'
file=./conf/site.conf:/etc/nginx/conf.d/default.conf
container='"$(docker ps -q -f name=shop_web)"'

edit_with "$file" "docker exec $container nginx -s reload"; holds "$is_stale"
says 'reload is not enough'; says 'docker service update --force shop_web'
edit_with "$file" "docker kill -s HUP $container"; holds "$is_stale"
edit_with ./conf:/etc/nginx/conf.d 'docker restart shop_web'; holds "$is_stale"
edit_with ./conf:/etc/nginx/conf.d "docker kill -s HUP $container"; holds "not $is_stale"
edit_with "$file" "docker restart $container"; holds "not $is_stale"
