# The suggested command keeps the options of Redis. Without `--appendonly yes`, it would start without its data.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    echo "services: {cache: {image: 'redis:7', ports: ['6379:6379'], command: $1}}" > stack.yml
    run check
}
check_with 'redis-server --appendonly yes'; says 'entrypoint\.sh redis-server --appendonly yes --requirepass'
check_with '[--save, "60", "1"]'; says 'redis-server --save 60 1 --requirepass'
check_with '[redis-server, --save, ""]'; says 'redis-server OPTIONS --requirepass.*current options'
LIMIT=1gb check_with "'redis-server --maxmemory \$LIMIT'"; says 'redis-server OPTIONS --requirepass'
