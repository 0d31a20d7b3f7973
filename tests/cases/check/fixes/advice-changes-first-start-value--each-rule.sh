# Each help that gives a database or Grafana another value says that the old one stays, unless there can be none.
. "$LIB/lib.sh"
printf 'set -a\n. ./db.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'NAME=corner shop' > db.env
# check_with IMAGE VARIABLES MOUNT
check_with() {
    printf 'services:\n  db:\n    image: %s\n    environment: {%s}\n    secrets: [login]\n    volumes: [%s]\n' "$@" > stack.yml
    printf 'volumes: {data: {}}\nsecrets: {login: {external: true}}\n' >> stack.yml
    commit
    run check --format json
}
warned() { holds "[it['rule'] for it in findings if 'keeps the old value' in (it['help'] or '')] == [$1]"; }
data=data:/var/lib/postgresql/data
login='POSTGRES_PASSWORD_FILE: /run/secrets/login'

check_with grafana/grafana:11.2.0 'GF_SECURITY_ADMIN_PASSWORD_FILE: /run/secrets/login' data:/var/lib/grafana
warned "'file-variable-unsupported'"
holds 'any("keeps the old value" in str(it["fix"]) for it in warnings)'
check_with grafana/grafana:11.2.0 'GF_SECURITY_ADMIN_PASSWORD: Hq4-zLm82TxB' data:/var/lib/grafana
holds 'any("keeps the old value" in str(it["notes"]) for it in errors)'
check_with postgres:17 "$login, POSTGRES_DB: 0123" "$data"; warned "'yaml-value-changed'"
check_with postgres:17 "$login, POSTGRES_DB: '\${NAME:-shop}'" "$data"; warned "'env-line-misread'"

check_with postgres:17 'POSTGRES_PASSWORD: /run/secrets/login' ''; says secret-path-as-value; warned ''
check_with postgres:17 'POSTGRES_PASSWORD__FILE: /run/secrets/login' "$data"; says file-variable-unsupported; warned ''
