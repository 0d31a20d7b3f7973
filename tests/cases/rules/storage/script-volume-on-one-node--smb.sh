# An SMB volume that a script creates exists on one node only. That is harmless if the service has no other node.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker volume create --opt type=cifs --opt o=addr=192.0.2.9,guest --opt device=//192.0.2.9/pictures pictures
docker stack deploy -c stack.yml shop
END
put nodes.yml <<'END'
nodes:
  m1: {role: manager}
  w1: {role: worker}
  w2: {role: worker}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["pictures:/srv/pictures"]
    deploy: {replicas: 3}
volumes:
  pictures: {external: true}
END
commit
run check; verdict not ✓; says 'pictures'; says 'node'

printf 'nodes:\n  m1: {role: manager}\n' > nodes.yml
run check; verdict ✓
