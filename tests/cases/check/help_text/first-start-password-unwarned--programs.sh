# Each program keeps its first password only in a store that lasts. ClickHouse applies its password at each start.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  app: {image: "%s", environment: {%s}, volumes: ["data:%s"]}\nvolumes: {data: {}}\n' "$@" > stack.yml
    run check stack.yml --select secret-in-environment; says 'plain text'
}
word=Hq4-zLm82TxB
check_with nextcloud:31 "MYSQL_PASSWORD: $word" /var/www/html; says 'keeps the old value'
check_with dpage/pgadmin4:9 "PGADMIN_DEFAULT_PASSWORD: $word" /var/lib/pgadmin; says 'keeps the old value'
check_with keycloak/keycloak:26.4 "KC_BOOTSTRAP_ADMIN_PASSWORD: $word, KC_DB_URL_HOST: db" /themes; says 'database keeps the old value'
check_with keycloak/keycloak:26.4 "KC_BOOTSTRAP_ADMIN_PASSWORD: $word" /themes; lacks 'keeps the old value'
check_with rabbitmq:4.1 "RABBITMQ_DEFAULT_PASS: $word" /var/lib/rabbitmq; lacks 'keeps the old value'
says 'exec docker-entrypoint.sh rabbitmq-server'
check_with clickhouse/clickhouse-server:25.8 "CLICKHOUSE_PASSWORD: $word" /var/lib/clickhouse; lacks 'ignores a new value'
