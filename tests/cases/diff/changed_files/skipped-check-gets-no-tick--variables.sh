# A moved mount gets `?` however the script selects another daemon, and `✓` if it deploys on this machine.
. "$LIB/lib.sh"
move_mount() {
    rm -rf .git etc
    echo "$1 stack deploy -c stack.yml shop" > deploy.sh
    echo 'services: {web: {image: "example/web:1.4", volumes: ["./site.conf:/etc/site.conf:ro"]}}' > stack.yml
    echo 'level = 1' > site.conf
    commit
    mkdir etc; git mv site.conf etc/
    sed -i 's|"./site.conf|"./etc/site.conf|' stack.yml
    git add -A
}
# shellcheck disable=SC2016
for client in 'DOCKER_CONTEXT=production docker' 'DOCKER_HOST=$MANAGER docker' 'docker -H tcp://manager.example.org:2376'; do
    move_mount "$client"
    run diff HEAD; exits 0; verdict '?'; says 'etc/site.conf'
    hook stack.yml etc/site.conf; exits 0; verdict '?'
done
for client in docker 'docker --context default' 'DOCKER_HOST=unix:///run/docker.sock docker'; do
    move_mount "$client"
    run diff HEAD; exits 0; verdict ✓
done
