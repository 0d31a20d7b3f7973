# A migration uses the database, and so might a service whose env file only exists at deploy time.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: mysql:8.4
    environment: {MYSQL_ROOT_PASSWORD: "${DB_PASSWORD}"}
  migrate:
    image: example/api:1.0
    command: bin/rails db:migrate
    deploy: {restart_policy: {condition: none}}
  mailer:
    image: example/mailer:1.0
    env_file: [prod.env]
END
echo prod.env | put .gitignore
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
commit
run plan --format json
holds 'report["safe_order"] == [["shop_db"], ["shop_migrate"], ["shop_mailer"]]'
