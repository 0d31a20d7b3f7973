# The secrets of all stacks share one namespace, so `shop_postgres` must not get the name that `shop` gets.
. "$LIB/lib.sh"
echo 'services: {postgres: {image: "postgres:17", environment: {POSTGRES_PASSWORD: Hn4rXw72mQzc}}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
run check; says '/run/secrets/shop_postgres_password'
echo 'docker stack deploy -c stack.yml shop_postgres' > deploy.sh
run check; says '/run/secrets/shop_postgres_postgres_password'
