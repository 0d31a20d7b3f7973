# The edited service shares its port with another file. Whether or not something deploys that, a new image leaves the old warning out.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml store' > deploy.sh
for it in stack:edge docker-compose:api; do
    put "${it%:*}.yml" <<END
services:
  ${it#*:}:
    image: example/${it#*:}:1.0
    ports: ["80:80"]
    networks: [outer]
    deploy: {replicas: 2}
networks:
  outer: {external: true}
END
done
commit
sed -i s/1.0/1.1/ stack.yml
run diff HEAD; says 'edge will restart'; lacks 'port 80'

echo 'docker stack deploy -c docker-compose.yml other' > deploy-other.sh
commit
sed -i s/1.1/1.2/ stack.yml
run diff HEAD; says 'edge will restart'; lacks 'port 80'
run check; says 'port 80'
