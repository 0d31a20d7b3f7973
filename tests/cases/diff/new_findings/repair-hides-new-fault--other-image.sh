# One service loses a fault, and a service with another image gains it. That is no move, but a rename is.
. "$LIB/lib.sh"
stack() {
    put stack.yml <<END
services:
  $1:
    image: $2
    volumes: ["data:$3"]
    deploy: {update_config: {order: start-first}}
volumes: {data: {name: data}}
END
}
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
stack db mariadb:11.4 /var/lib/mysql
commit
stack main postgres:17.2 /var/lib/postgresql/data
run check --new --format short; exits 1; says 'error: an update will run 2 copies of `main`'
stack main mariadb:11.4 /var/lib/mysql
run check --new --format short; lacks 'error: an update will run 2 copies'
