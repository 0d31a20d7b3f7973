# The password has moved to a secret, so the health check logs in with an empty one, and the task never becomes healthy.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: mariadb:11.4
    environment:
      MARIADB_ROOT_PASSWORD_FILE: /run/secrets/login
    secrets: [login]
    volumes: ["rows:/var/lib/mysql"]
    healthcheck:
      test: [CMD-SHELL, 'mariadb -uroot --password="$$MARIADB_ROOT_PASSWORD" -e "select 1"']
volumes:
  rows:
secrets:
  login: {external: true}
END
put nodes.yml <<'END'
nodes:
  m1: {role: manager, cpus: 4, memory: 4GiB}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check --format json
holds 'any("MARIADB_ROOT_PASSWORD" in json.dumps(it) and "health" in json.dumps(it) for it in errors + warnings)'
says 'cat /run/secrets/login'

with_test() { sed -i "s/test: .*/test: $1/" stack.yml; run check; }
with_test 'MYSQL_PWD=$${MARIADB_ROOT_PASSWORD} mariadb -e status'; says 'which is not set'
with_test 'mariadb -p$$(cat \/run\/secrets\/login) -e status'; verdict ✓
# A ping succeeds even if the login fails.
with_test 'mariadb-admin ping --password=$$MARIADB_ROOT_PASSWORD'; verdict ✓
