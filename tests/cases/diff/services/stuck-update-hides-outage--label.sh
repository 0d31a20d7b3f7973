# With stop-first, Swarm stops the only task and then finds no node for the new one. The report must say that the service
# goes down, and not only that its update cannot finish.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put nodes.yml <<'END'
nodes:
  m1: {role: manager}
  w1: {labels: {disk: ssd}}
END
put stack.yml <<'END'
services:
  search:
    image: example/search:2.0
    ports: ["9200:9200"]
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]
END
commit
sed -i 's/disk == ssd/storage == fast/' stack.yml
run diff HEAD; exits 1
says 'search will go down in an update that cannot finish'
