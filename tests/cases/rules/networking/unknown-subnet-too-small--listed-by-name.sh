# The inventory gives no subnet, which the manual calls unknown. An assumed size cannot be an error.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [edge]
    deploy: {replicas: 260}
networks:
  edge: {external: true}
END
put nodes.yml <<'END'
nodes:
  m1: {role: manager, cpus: 4, memory: 4GiB}
END
echo 'networks: [edge]' >> nodes.yml
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check; exits 0
says 'warning: network `edge` might have only 253'
run plan; exits 0; verdict !

# A script can state the size.
echo 'docker network create -d overlay --subnet 10.40.0.0/16 edge' > setup.sh
run check; lacks subnet-too-small
run plan; exits 0; lacks 'addresses'
echo 'docker network create -d overlay --subnet=10.40.0.0/25 edge' > setup.sh
run check; exits 1; says 'has 125 addresses'
run plan; exits 1
rm nodes.yml
run check; exits 1; says 'has 125 addresses'
