# RethinkDB's page and Scylla's further ports give access to the data.
. "$LIB/lib.sh"
for it in rethinkdb:2.4=8080 scylladb/scylla:6.2=7001 scylladb/scylla:6.2=10000; do
    echo "services: {db: {image: '${it%=*}', ports: ['9000:${it#*=}']}}" > stack.yml
    echo 'docker stack deploy -c stack.yml shop' > deploy.sh
    run check; says database-port-published
done
