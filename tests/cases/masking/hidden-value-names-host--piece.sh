# No piece of a secret variable is printed as a host, but a secret password does not hide the host next to it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      PEER_URL: http://${API_TOKEN}
      STORE_URL: postgres://app:${DB_PASSWORD}@store:5432/shop
  store: {image: "example/store:3.1", networks: [inner]}
networks:
  inner: {}
END
put nodes.yml <<< 'nodes: {alder: {role: manager}}'
export API_TOKEN='tasks.k7qw2xv9/Lm4Rt8' DB_PASSWORD='Zp5vT27LmWq3'
run check -c stack.yml shop; says '`web` cannot connect to `store`'; lacks 'k7qw2xv9|Zp5vT27'
run plan --format json -c stack.yml shop; lacks 'k7qw2xv9|Zp5vT27'
