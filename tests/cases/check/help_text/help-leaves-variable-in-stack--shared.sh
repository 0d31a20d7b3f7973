# The database and its client get one password from `.env`. PostgreSQL needs the same exact edit as with a literal value.
. "$LIB/lib.sh"
printf 'set -a; . ./.env; set +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'DB_PASSWORD=Vq7-mzT41kRw' > .env
put stack.yml <<'END'
services:
  db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: "${DB_PASSWORD:?}"}}
  api: {image: "example/api:1.4", environment: {DB_HOST: db, DB_PASSWORD: "${DB_PASSWORD:?}"}}
END
commit
run check; says 'in .db., replace .POSTGRES_PASSWORD. with .POSTGRES_PASSWORD_FILE: /run/secrets/shop_db_password.'
says 'make the application read'; says 'remove .DB_PASSWORD. from the .environment. of .api.'

# If each image can read a file, no application has to change.
sed -i '$d' stack.yml
echo '  blog: {image: "wordpress:6.7", environment: ["WORDPRESS_DB_PASSWORD=${DB_PASSWORD:?}"]}' >> stack.yml
run check; says 'in .blog., replace .WORDPRESS_DB_PASSWORD. with .WORDPRESS_DB_PASSWORD_FILE=/run'; lacks 'make the application read'
says 'remove .DB_PASSWORD. from this file'
