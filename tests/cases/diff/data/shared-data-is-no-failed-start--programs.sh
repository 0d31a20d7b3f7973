# Valkey and SQLite start on data that is in use, also as a second replica. MySQL locks its files, and fails.
. "$LIB/lib.sh"
# edit IMAGE DIRECTORY DEPLOY: compares a single task with these `deploy` settings.
edit() {
    printf 'services:\n  db:\n    image: %s\n    volumes: ["data:%s"]\nvolumes: {data: {}}\n' "$1" "$2" > stack.yml
    commit
    sed -i "3a\\    environment: {TZ: UTC}\n    deploy: {$3}" stack.yml
    run diff HEAD; exits 1; says 'same data'
}
edit valkey/valkey:8.1 /data 'update_config: {order: start-first}'; lacks 'restart and fail|without downtime'
edit grafana/grafana:12.1.0 /var/lib/grafana 'update_config: {order: start-first}'; lacks 'restart and fail'
edit redis:7.4 /data 'replicas: 2'; lacks 'restart and fail|fail to start|will fail'
edit mysql:8.4 /var/lib/mysql 'update_config: {order: start-first}'; says 'restart and fail'
