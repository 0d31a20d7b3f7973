# A renamed database certainly shares its data with the old service if both have only one node.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: mongo:8.0
    volumes: [data:/data/db]
    deploy: {placement: {constraints: [node.hostname == a]}}
volumes: {data: {}}
END
commit
sed -i 's/  db:/  store:/' stack.yml
run diff main; exits 1; says 'both write'
run diff main --prune; lacks 'both write'
sed -i 's/node.hostname == a/node.role == worker/' stack.yml
commit
sed -i 's/  store:/  db:/' stack.yml
run diff main; exits 0; says 'both write'
