# A volume in memory or for each task, another working directory and no replicas leave no dump that a server would load.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
# passes SETTING VOLUME: the move to Valkey is no error with this line in the service, and this volume.
passes() {
    rm -rf .git
    put stack.yml <<END
services:
  queue:
    image: redis:7.4
    volumes: ["data:/data"]
    $1
volumes:
  data: $2
END
    commit
    sed -i 's|redis:7.4|valkey/valkey:8|' stack.yml
    run diff HEAD
    says queue
    lacks 'will not start'
}
passes '' '{driver_opts: {type: tmpfs, device: tmpfs}}'
passes '' '{name: "queue-{{.Task.ID}}"}'
passes 'working_dir: /tmp' '{}'
passes 'deploy: {replicas: 0}' '{}'
passes 'command: --SAVE ""' '{}'
