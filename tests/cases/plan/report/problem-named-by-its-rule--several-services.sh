# Each of these errors has its own message, so the verdict quotes one as an example.
. "$LIB/lib.sh"
echo 'services:' > stack.yml
for name in accounting-database inventory-database reporting-database; do
  echo "  $name: {image: 'example/db:1.0', volumes: ['/srv/$name:$name/data']}" >> stack.yml
done
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
COLUMNS=80 run plan
says '✗ .*3 errors will break accounting-database, inventory-database and reporting-database; for example, `accounting-database` cannot start'
