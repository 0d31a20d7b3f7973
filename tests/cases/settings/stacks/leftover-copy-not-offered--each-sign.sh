# `remove` is offered for a smaller copy of a stack, but not for another environment or another application.
. "$LIB/lib.sh"
# stack FILE IMAGE SERVICES…
stack() {
    local file=$1 image=$2 service
    shift 2
    echo 'services:' | put "$file"
    for service in "$@"; do
        echo "  $service: {image: '$image', environment: {ADMIN_PASSWORD: Hn4xRq81vTzw}, deploy: {placement: {constraints: [node.role == worker]}}}"
    done >> "$file"
}
stack ops/stack.yml example/shop:1.4 web jobs
echo 'docker stack deploy -c ops/stack.yml shop' > deploy.sh
commit

# check_with FILE IMAGE SERVICES…
check_with() { stack "$@"; run check; rm "$1"; says "$1"; }
check_with first/stack.yml example/shop:1.3 web; says 'swarm-plan remove first/stack\.yml'
check_with first/stack.yml example/shop:1.3 web mail; lacks 'swarm-plan remove'
check_with staging/stack.yml example/shop:1.3 web; lacks 'swarm-plan remove'
check_with wiki/stack.yml example/wiki:2.0 web; lacks 'swarm-plan remove'

# Without a command, only a larger stack of the same name in the same folder makes a file a leftover.
rm deploy.sh
check_with ops/docker-stack.yml example/shop:1.3 web; says 'swarm-plan remove ops/docker-stack\.yml'
check_with first/stack.yml example/shop:1.3 web; lacks 'swarm-plan remove'
