# A report that shows the steps must not tell its reader to ask for them.
. "$LIB/lib.sh"
echo "services: {db: {image: 'mariadb:11.4.1'}, api: {image: 'api:1.1', environment: {DB_HOST: db}, deploy: {replicas: 3}}}" > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i "s/\.1'/.2'/g" stack.yml
run diff HEAD; says 'deploy .db. first'; says 'show steps'
run diff HEAD --show steps; says 'deploy .db. first'; lacks 'show steps'
run diff HEAD --format html; says 'deploy <code>db</code> first'; lacks 'show steps'
