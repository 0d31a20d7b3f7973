# The deploy loads a variable that `db` uses. `--show steps` prints the order, but no commands, and points to `--script`.
. "$LIB/lib.sh"
printf 'set -a\n. ./live.env\nset +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'DATA=/mnt/disk/pg' > live.env
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment: {DB_HOST: db}
  db:
    image: postgres:17.4
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["${DATA:-scratch}:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {scratch: {}}
secrets: {db: {external: true}}
END
commit
sed -i 's/api:1.4/api:1.5/; s/17.4/17.5/' stack.yml
run diff HEAD --show steps; exits 0; lacks 'stack deploy -c -'; says '--script'; says 'db.*api'
run diff HEAD shop --show steps --format json; exits 0
holds '[(it["services"], it["commands"]) for it in report["release"]["steps"]] == [(["shop_db"], []), (["shop_api"], [])]'
