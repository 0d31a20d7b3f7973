# The help names the file variable that an image has, with what its file needs, and offers no shell that it lacks.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  app: {image: "%s", environment: {%s}}\n' "$@" > stack.yml
    run check stack.yml --select secret-in-environment
}
word=Hq4-zLm82TxB
check_with vaultwarden/server:1.34.3 "DATABASE_URL: 'postgres://safe:$word@db/safe'"; says 'whole value.*DATABASE_URL_FILE'
check_with bitnamilegacy/postgresql:17 "POSTGRES_PASSWORD: $word"; says POSTGRES_PASSWORD_FILE
check_with bitnamilegacy/mariadb:11.4 "MARIADB_PASSWORD: $word"; says MARIADB_PASSWORD_FILE
check_with ghcr.io/paperless-ngx/paperless-ngx:2.20 "PAPERLESS_DBPASS: $word"; says 'without a final newline'
check_with ghcr.io/paperless-ngx/paperless-ngx:2.14 "PAPERLESS_DBPASS: $word"; says PAPERLESS_DBPASS_FILE; lacks newline
check_with quay.io/oauth2-proxy/oauth2-proxy:v7.8.1 "OAUTH2_PROXY_COOKIE_SECRET: $word"; says 'has no shell'
check_with quay.io/oauth2-proxy/oauth2-proxy:v7.8.1-alpine "OAUTH2_PROXY_COOKIE_SECRET: $word"; says 'exec /bin/oauth2-proxy'
