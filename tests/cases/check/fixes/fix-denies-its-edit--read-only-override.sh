# An override file cannot be written. Then the base file stays as it is too, and no secret is asked for.
. "$LIB/lib.sh"
echo 'docker stack deploy -c base.yml -c live.yml shop' > deploy.sh
printf 'services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Hq4-zLm82TxB\n  sql:\n    image: mariadb:11.4\n' | put base.yml
printf 'services:\n  sql:\n    environment:\n      MARIADB_ROOT_PASSWORD: Wv7-kPn93RdC\n' | put live.yml
commit
chmod 444 live.yml
attempt check --fix --unsafe-fixes
exits 2
says 'fixed nothing'; lacks 'secret create'
git diff --quiet -- base.yml || fail 'the base file was changed'
