# A node is a single point of failure if it has the quorum, or the last task of a service with clients.
. "$LIB/costs.sh"
points() {
    run plan
    grep -A 1 -xF "$1" <<< "$out" | grep -qE '^(✓|✗|!) ' || fail "\"$1\" is not directly above the verdict"
}
put stack.yml <<END
services:
  db: {image: example/db:1, deploy: {$(on oak)}}
END
run plan; says 'stays down: db'; lacks 'of failure'

echo '  api: {image: example/api:1, environment: {DB_HOST: db}}' >> stack.yml
points 'Single point of failure: oak.'
echo "  mail: {image: example/mail:1, ports: ['25:25'], deploy: {$(on elm)}}" >> stack.yml
echo "  web: {image: example/web:1, deploy: {$(on ash), $(route shop)}}" >> stack.yml
points 'Single points of failure: ash, elm, oak.'
run plan --format markdown; says 'Single points of failure: ash, elm, oak'

# A replicated store survives the loss of one member, but not that of most.
put stack.yml <<END
services:
  api: {image: example/api:1, environment: {ETCD_URL: "http://etcd1:2379,http://etcd2:2379,http://etcd3:2379"}}
  etcd1: {image: quay.io/coreos/etcd:v3.6.0, deploy: {$(on ash)}}
  etcd2: {image: quay.io/coreos/etcd:v3.6.0, deploy: {$(on elm)}}
  etcd3: {image: quay.io/coreos/etcd:v3.6.0, deploy: {$(on oak)}}
END
run plan; says 'stays down: etcd3'; lacks 'of failure'
sed -i 's/== elm/== oak/' stack.yml
points 'Single point of failure: oak.'

echo 'services: {web: {image: example/web:1}}' | put stack.yml
echo 'nodes: {ash: {role: manager}, elm: {}}' | put nodes.yml
points 'Single point of failure: ash.'
echo 'nodes: {ash: {role: manager}}' | put nodes.yml
run plan; says 'every service is down'; lacks 'of failure'
