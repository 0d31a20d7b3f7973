# A local file takes one line beside a changed stack, unless a password replaces one of its variables.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
put docker-compose.yml <<'END'
services:
  admin:
    image: example/admin:1.0
    environment:
      MODE: ${MODE}
      DB_PASSWORD: ${DB_PASSWORD}
END
commit
sed -i 's/1.4/1.5/' stack.yml
sed -i 's/MODE: .*/MODE: fast/' docker-compose.yml
run diff HEAD; says 'Also edited'
sed -i 's/DB_PASSWORD: .*/DB_PASSWORD: Kx9-vTq27LmW/' docker-compose.yml
run diff HEAD; says 'admin might restart'; lacks vTq27LmW
