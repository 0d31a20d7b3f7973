# A renamed service has data in the task that runs under its old name.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

printf 'services:\n  metrics:\n    image: influxdb:2.7.11\n' | put stack.yml
commit
printf 'services:\n  history:\n    image: influxdb:2.7.12\n    ports: ["8086:8086"]\n' | put stack.yml
run diff HEAD; says 'history will be created'; says 'cut off'
