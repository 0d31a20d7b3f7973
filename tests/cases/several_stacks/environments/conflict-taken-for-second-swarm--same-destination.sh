# Two scripts with the same destination share a swarm, unless it is a variable of their callers.
. "$LIB/lib.sh"
check_with() {
    for name in wiki board; do
        echo "services: {$name: {image: 'example/$name:1.4', ports: ['8080:80']}}" | put $name/stack.yml
        echo "docker $1 stack deploy -c stack.yml $name" | put $name/deploy.sh
    done
    run check; exits 0
}
check_with '--context north'; says 8080
check_with '-H ssh://ops@m1.example.com'; says 8080
check_with '-H "$1"'; lacks 8080
