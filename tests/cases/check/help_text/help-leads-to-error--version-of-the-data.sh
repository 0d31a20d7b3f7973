# PostgreSQL 18 never started with this mount, so going back to 17 is the repair, and no downgrade.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo "{services: {db: {image: 'postgres:18', volumes: ['rows:/var/lib/postgresql/data']}}, volumes: {rows: {}}}" > stack.yml
commit
run check; says 'version that wrote the data'
sed -i 's/:18/:17/' stack.yml
run check --new --fail-on warning; exits 0
