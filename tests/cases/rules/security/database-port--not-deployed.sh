# In a stack that no command deploys, only the change that publishes the port gets a warning.
. "$LIB/lib.sh"
echo "services: {db: {image: 'mongo:7.0.14', command: [--auth], deploy: {replicas: 1}}}" > stack.yml
commit
sed -i "s/deploy:/ports: ['27017:27017'], &/" stack.yml
level() { holds "[it['severity'] for it in findings if it['rule'] == 'database-port-published'] == ['$1']"; }
run check --format json; level info
run check --new --format json; level warning
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
run check --format json; level warning
