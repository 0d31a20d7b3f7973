# Numbered labels are on different nodes, so both services get their port.
. "$LIB/lib.sh"
echo services: > stack.yml
for name in db-1 db-2; do cat >> stack.yml <<END
  $name:
    image: example/db:1.4
    ports: [{target: 7000, published: 7000, mode: host}]
    deploy: {placement: {constraints: [node.labels.$name == true]}}
END
done
run plan; verdict ✓
run plan --show nodes; exits 0; says 'db-1 1/1'; says 'db-2 1/1'
