# An open port is info if the path says that the stack runs on a developer's machine.
. "$LIB/lib.sh"
check_as() {
    echo 'services: {cache: {image: "redis:7.4", ports: ["6379:6379"]}}' | put "$1"
    echo "docker stack deploy -c $1 shop" > deploy.sh
    run check --show info --fail-on warning; says database-without-password
    rm "$1"
}
for file in local-stack.yml local/stack.yml stack.dev.cache.yml; do check_as $file; exits 0; done
for file in local-ai.yml dev/gitea.yml; do check_as $file; exits 1; done
