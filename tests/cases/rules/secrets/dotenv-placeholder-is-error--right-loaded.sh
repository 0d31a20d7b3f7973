# A passphrase in capitals is no instruction. And if the deploy loads the file, the service gets the instruction as its password.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {api: {image: "example/api:1.4", environment: {DB_PASSWORD: "${DB_PASSWORD}"}}}' > stack.yml
for value in MAPLE_HORSE_STAPLE Kx9vTq27LmW-XXXXXXXX; do
    echo "DB_PASSWORD=$value" > .env
    commit
    run check --format json; holds 'any(it["path"] == ".env" for it in errors)'
done
echo 'DB_PASSWORD=SET_IN_PORTAINER' > .env
printf 'set -a; . ./.env; set +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
run check --format json; holds 'any(it["path"] == ".env" for it in errors)'
