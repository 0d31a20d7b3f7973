# One environment lacks a variable. Only one that is no secret may get a default.
. "$LIB/lib.sh"
for name in staging prod; do
    echo "set -a; . ./$name.env; docker stack deploy -c stack.yml $name" > "deploy-$name.sh"
done
echo 'TAG=4.2' > prod.env
needs() {
    printf 'TAG=4.2\n%s=changeme\n' "$1" > staging.env
    echo "services: {web: {image: 'example/shop:\${TAG}', environment: {$1: '\${$1}'}}}" > stack.yml
    run check --show all; says 'set it in each environment'
}
needs REGION; says 'write a default'
needs DB_PASSWORD; lacks 'write a default'
