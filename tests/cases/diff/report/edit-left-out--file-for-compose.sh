# "No changes" does not cover an edited file that is taken for one of Compose.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1"}}' | put stack.yml
echo 'services: {db: {image: "example/db:1", deploy: {replicas: 3}}}' | put db/docker-compose.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'docker compose up -d' | put db/start.sh
commit
run diff HEAD; lacks docker-compose.yml
sed -i s/db:1/db:2/ db/docker-compose.yml
run diff HEAD; exits 0; says 'no changes'; says 'change to db/docker-compose.yml was not checked'
sed -i s/web:1/web:2/ stack.yml
run diff HEAD; says 'web will restart'; lacks docker-compose.yml
