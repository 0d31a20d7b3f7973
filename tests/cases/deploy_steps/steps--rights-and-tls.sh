# The steps reach the swarm with the same rights and certificates as the deploy command.
. "$LIB/lib.sh"
steps_of() {
    echo "$1 stack deploy -c stack.yml shop" > deploy.sh
    echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
    commit
    sed -i 's/1\.4/1.5/' stack.yml
    run diff HEAD --show steps
}
steps_of 'sudo docker'; says 'sudo swarm-plan watch -- docker stack deploy'
steps_of 'sudo -u ops docker'; says 'sudo -u ops swarm-plan watch'
remote='export DOCKER_HOST=tcp://manager.invalid:2376 DOCKER_TLS_VERIFY=1'
steps_of "$remote DOCKER_CERT_PATH=/etc/certs; docker"; says '--tlsverify .?--tlscacert=/etc/certs/ca\.pem'; lacks sudo
steps_of "$remote DOCKER_CERT_PATH=\$CERTS; docker"; says '--tlskey=DOCKER_CERT_PATH/key\.pem'
