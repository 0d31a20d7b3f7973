# Help fits the service at hand, where the usual advice would break it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
echo 'local all all peer' > pg_hba.conf

# check KEYS: checks a stack whose only service has these keys.
check() {
    put stack.yml <<END
services: {app: {$1}}
volumes: {app-data: {}, slot: {name: 'slot-{{.Task.Slot}}'}}
configs: {hba: {file: pg_hba.conf}}
END
    run check --show all
}
app='image: example/app:1.0' db='image: postgres:17.2'

check "$app, volumes: [/data]"; says 'app-data-2:/data'; lacks 'files of the image'
check "$app, volumes: [/data], read_only: true"; says 'no files of the image'
check "$app, volumes: [/srv/app/config:/config]"; says 'node.labels.app =='
check "$app, volumes: [/srv/credentials.json:/c.json:ro]"; says 'use .secrets'
check "$app, volumes: [/srv/acme.json:/acme.json:ro]"; lacks 'config-as-bind'
check "$app, devices: [/dev/ttyUSB0]"; says 'will not have the networks, volumes and routes'
check "$app, security_opt: [seccomp:unconfined]"; says 'all containers of a node'
check "$app, network_mode: host"; says 'calls by name fail'
check "$app, network_mode: host, ports: ['80:80']"; says 'remove .network_mode'
check "$app, tmpfs: [/tmp:exec]"; says 'does not allow executables'
check "$app, tmpfs: [/tmp:noexec]"; lacks 'does not allow executables'
check "$app, command: java -Xmx4G, deploy: {resources: {limits: {memory: 4G}}}"; says 'about 6 GiB'
check "$db, environment: [POSTGRES_HOST_AUTH_METHOD=trust]"; says 'running database; give the credentials to the clients'
check "$db, configs: [{source: hba, target: /docker-entrypoint-initdb.d/pg_hba.conf}]"; says 'other files elsewhere'
check "$db, volumes: [slot:/var/lib/postgresql/data], deploy: {replicas: 2}"; says 'one service for each replica'
socket='volumes: [/var/run/docker.sock:/var/run/docker.sock]'
check "image: traefik:v1.7, $socket"; says 'migrate its settings'
check "image: traefik:v2.10, $socket"; says 'a newer 2.x'; lacks 'migrate its settings'
init='source: hba, target: /docker-entrypoint-initdb.d'
check "$db, configs: [{$init/pg_hba.conf}, {$init/copy.sh}]"; lacks 'config-path-not-read'
check "$app, cap_add: [SYS_ADMIN]"; says 'unless the image.s documentation'
check "$app, volumes: [app-data:/a, app-data:/b], deploy: {replicas: 2}"; says 'in all mounts'
check "$app, volumes: [app-data:/a]"; lacks 'only one node'
rm nodes.yml
check "$app, volumes: [app-data:/a]"; says 'only one node'
echo 'nodes: {m1: {role: manager}}' > nodes.yml
check "$app, volumes: [app-data:/a]"; lacks 'local-volume-unpinned'
