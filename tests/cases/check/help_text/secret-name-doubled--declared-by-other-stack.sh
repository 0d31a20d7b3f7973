# External secrets share one namespace, so a name that another stack declares is taken.
. "$LIB/lib.sh"
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c other.yml blog\n' > deploy.sh
echo 'services: {postgres: {image: "postgres:17", environment: {POSTGRES_PASSWORD: Hn4rXw72mQzc}}}' > stack.yml
printf 'services: {a: {image: "example/a:1", secrets: [shop_postgres_password]}}\nsecrets: {shop_postgres_password: {external: true}}\n' > other.yml
commit
run check; says 'create the secret'; lacks 'create the secret `shop_postgres_password`'

# The name in the swarm counts, and not the key.
sed -i 's/external: true/external: true, name: blog_db/' other.yml
run check; says 'create the secret .shop_postgres_password.'
sed -i 's/shop_postgres_password/db/; s/blog_db/shop_postgres_password/' other.yml
run check; says 'create the secret .shop_postgres_postgres_password.'
