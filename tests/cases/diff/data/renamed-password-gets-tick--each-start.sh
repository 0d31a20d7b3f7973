# `diff` warns if a program has started with a wrong or default password, and only then.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
write() {
    printf 'services:\n  db:\n    image: %s\n    volumes: [%s]\n    environment: {%s}\n    secrets: [login]\n' "$@" > stack.yml
    printf 'volumes: {data: {}}\nsecrets: {login: {external: true}}\n' >> stack.yml
}
# change IMAGE MOUNT OLD NEW
change() { write "$1" "$2" "$3"; commit; write "$1" "$2" "$4"; run diff HEAD; says 'db will'; }
warns() { change "$@"; says first-start-variable-changed; }
passes() { change "$@"; lacks first-start-variable-changed; }
grafana=(grafana/grafana:11.2.0 data:/var/lib/grafana)
mariadb=(mariadb:11.4 data:/var/lib/mysql)
secret=/run/secrets/login

warns "${grafana[@]}" "GF_SECURITY_ADMIN_PASSWORD_FILE: $secret" "GF_SECURITY_ADMIN_PASSWORD__FILE: $secret"
warns "${grafana[@]}" "GF_SECURITY_ADMIN_PASWORD: '\${LOGIN}'" "GF_SECURITY_ADMIN_PASSWORD: '\${LOGIN}'"
warns "${mariadb[@]}" "MYSQL_ROOT_PASSWORD: $secret" "MARIADB_ROOT_PASSWORD_FILE: $secret"
warns "${mariadb[@]}" "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: 'yes'" "MARIADB_ROOT_PASSWORD_FILE: $secret"

passes "${grafana[0]}" '' "GF_SECURITY_ADMIN_PASSWORD_FILE: $secret" "GF_SECURITY_ADMIN_PASSWORD__FILE: $secret"
passes "${mariadb[@]}" "MYSQL_ROOT_PASSWORD_FILE: $secret" "MARIADB_ROOT_PASSWORD_FILE: $secret"
passes "${mariadb[@]}" "DB_ROOT_PASSWORD_FILE: $secret" "MARIADB_ROOT_PASSWORD_FILE: $secret"
passes "${mariadb[@]}" "MARIADB_ROOT_PASSWORD: ''" "MARIADB_ROOT_PASSWORD: Hq4-zLm82TxB"

# The password can have been in a file that Git ignores.
echo grafana.env > .gitignore
write "${grafana[@]}" ''; sed -i 's/environment: {}/env_file: grafana.env/' stack.yml; commit
write "${grafana[@]}" "GF_SECURITY_ADMIN_PASSWORD__FILE: $secret"
run diff HEAD; says 'db will'; lacks first-start-variable-changed
