# A client shares the secret of the account that it logs in to. Other passwords with the same value get their own.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
# secret_of LINE: a Python expression for the secret that the help for this line proposes.
secret_of() { echo "[it['help'].split(chr(96))[1] for it in findings if it['rule'].startswith('secret-') and it['range']['start']['line'] == $1][0]"; }
put stack.yml <<'END'
services:
  db:
    image: mysql:8.4
    environment:
      MYSQL_ROOT_PASSWORD: Vq7-mzT41kRw
      MYSQL_USER: blog
      MYSQL_PASSWORD: Vq7-mzT41kRw
    healthcheck: {test: "mysqladmin ping -pHn3-xcB82pLd"}
  blog:
    image: wordpress:6.7
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_USER: blog
      WORDPRESS_DB_PASSWORD: Vq7-mzT41kRw
      SMTP_PASSWORD: Vq7-mzT41kRw
  report:
    image: example/report:1.4
    environment:
      DB_URL: mysql://root:Vq7-mzT41kRw@db/blog
  elsewhere:
    image: example/report:1.4
    environment:
      DB_HOST: db.example.org
      DB_PASSWORD: Vq7-mzT41kRw
END
commit
run check --format json
holds "$(secret_of 14) == $(secret_of 7) == 'shop_db_mysql_password'"
holds "$(secret_of 19) == $(secret_of 5) == 'shop_db_mysql_root_password'"
holds "len({$(secret_of 5), $(secret_of 7), $(secret_of 8), $(secret_of 15), $(secret_of 24)}) == 5"

run check --fix --unsafe-fixes
once 'docker secret create shop_db_mysql_password'
grep -q 'WORDPRESS_DB_PASSWORD_FILE: /run/secrets/shop_db_mysql_password' stack.yml || fail 'the client got another secret'
