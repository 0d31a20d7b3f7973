# Only a failed start that lasts is a finding.
. "$LIB/lib.sh"
release() {
    echo "services: {db: {image: 'mariadb:11.4.1'}, api: {image: 'api:1.1', environment: {DB_HOST: db}, $1}}" > old.yml
    sed "s/\.1'/.2'/g" old.yml > new.yml
    run diff old.yml new.yml
}
release 'deploy: {replicas: 3}'; says 'update will pause'; says 'show steps'
release 'healthcheck: {test: [CMD, /ok]}, deploy: {update_config: {order: start-first}}'; says 'update will pause'
release 'deploy: {replicas: 1}'; lacks 'if it exits'
release 'deploy: {replicas: 3, update_config: {failure_action: continue}}'; lacks 'if it exits'
release 'command: wait-for-it db:3306 -- api, deploy: {replicas: 3}'; lacks 'if it exits'
