# A variable that moves into a secret can have other readers.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: mysql:8.4
    environment: &login {MYSQL_ROOT_PASSWORD: Kx9-vTq27LmW}
    healthcheck: {test: 'mysql -p$$MYSQL_ROOT_PASSWORD -e "select 1"'}
  web: {image: 'example/shop:4.2', environment: *login}
END
run check; says 'health check then has to read'; says 'shares this line'
sed -i '/web:/d; s/&login //' stack.yml
run check --format json; holds 'errors and not any(it["fix"] for it in errors)'; lacks 'shares this line'
sed -i '/healthcheck/d; s/Kx9-vTq27LmW/"${PASSWORD}"/' stack.yml
run check --show all; says 'replace the variable with'; lacks 'has to read'
