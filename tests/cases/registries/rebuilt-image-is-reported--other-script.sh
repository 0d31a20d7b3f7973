# A target of a Makefile builds the image. That is no problem if anything else brings the new image to the service.
. "$LIB/lib.sh"
# builds IMAGE [COMMAND]: checks a stack whose image is built by a target, which then runs the command.
builds() {
    echo "services: {api: {image: '$1'}}" > stack.yml
    printf 'build:\n\tdocker build -t %s .\n\t%s\nup:\n\tdocker stack deploy -c stack.yml shop\ndown:\n\tdocker stack rm shop\n' \
        "$1" "${2:-true}" > Makefile
    commit
    run check
}
echo 'FROM alpine:3.22' > Dockerfile
builds shop-api; says 'a script rebuilds .shop-api.'
builds shop-api 'docker service update --force shop_api'; lacks rebuilds
builds shop-api:1.4; lacks rebuilds
builds acme/shop-api:latest; lacks rebuilds

printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
builds shop-api:latest; says 'other nodes cannot pull it'
