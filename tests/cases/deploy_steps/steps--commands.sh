# Each changed service is in one step, before the removal of what the deploy would prune. A value of the script leaves only the order.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", depends_on: [api]}
  api: {image: "example/api:2.0", environment: {DB_HOST: db}}
  db: {image: "example/db:1.0"}
  old: {image: "example/old:1.0"}
END
echo 'docker --context live stack deploy --prune --with-registry-auth -c stack.yml shop' > deploy.sh
commit
sed -i 's/:1.0/:1.1/; /old:/d' stack.yml
run diff main; lacks 'only db|in parallel'
run diff main --show updates; says 'shop_db 1st ░[^ ]+ shop_web 1st'; says 'in parallel.* db before web'
run diff main --format json; says '"safe_order": \[ \[ "shop_db" \], \[ "shop_web" \] \]'
for format in markdown html; do run diff main --show steps --format $format; says 'only db shop'; done
run diff main --show steps; lacks 'deploy --prune|only api'; says 'only web .* && docker --context live service rm shop_old'
says 'only db shop \| swarm-plan watch -- docker --context live stack deploy --with-registry-auth -c - shop && .*only web shop'
sed -i 's/web:1.1/web:${TAG}/' stack.yml
sed -i '1i export TAG=1.1' deploy.sh
run diff main --show steps; says 'deploy.sh can set TAG.* deploy db .* deploy web .* remove shop_old'; lacks 'only db'
run diff main shop --show steps --format json
holds 'report["release"]["variables"] == []'
holds '[(it["action"], it["services"]) for it in report["release"]["steps"]] == [("deploy", ["shop_db"]), ("deploy", ["shop_web"]), ("remove", ["shop_old"])]'
