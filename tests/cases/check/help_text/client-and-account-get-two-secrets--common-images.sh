# The documented variables of Nextcloud, mongo-express and Odoo log in to these accounts.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  cache: {image: "redis:7", command: "redis-server --requirepass Jq7-mzT41kRw"}
  cloud: {image: "nextcloud:30", environment: {REDIS_HOST: cache, REDIS_HOST_PASSWORD: Jq7-mzT41kRw}}
  mongo: {image: "mongo:7", environment: {MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD: Hq7-mzT41kRw}}
  admin: {image: "mongo-express:1", environment: {ME_CONFIG_MONGODB_SERVER: mongo, ME_CONFIG_MONGODB_ADMINPASSWORD: Hq7-mzT41kRw}}
  db: {image: "postgres:17", environment: {POSTGRES_USER: odoo, POSTGRES_PASSWORD: Vq7-mzT41kRw}}
  erp: {image: "odoo:17", environment: {HOST: db, USER: odoo, PASSWORD: Vq7-mzT41kRw}}
END
run check --format json
holds 'len({it["help"].split(chr(96))[1] for it in errors if it["rule"].startswith("secret-in")}) == 3'

# Beside a bare `HOST`, the password of the application's own administrator is another one.
sed -i 's/USER: odoo, PASSWORD:/USER: odoo, ADMIN_PASSWORD:/' stack.yml
run check --format json
holds 'len({it["help"].split(chr(96))[1] for it in errors if it["rule"].startswith("secret-in")}) == 4'
