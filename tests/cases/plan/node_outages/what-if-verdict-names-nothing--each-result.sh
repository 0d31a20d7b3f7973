# The verdict of `--down` and `--drain` names the node, and the services that do not recover.
. "$LIB/costs.sh"
put stack.yml <<END
services:
  db: {image: example/db:1, deploy: {$(on oak)}}
  web: {image: example/web:1, deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}}
END
run plan --drain elm; exits 1; line '✗ shop: shop_web will run with fewer tasks if elm is drained'
run plan --down oak; exits 1; line '✗ shop: shop_db will stay down if oak fails, and shop_web will run with fewer tasks'
run plan --down elm,oak; exits 1; line '✗ shop: the managers will lose their quorum if elm and oak fail, and shop_db will stay down'

# Another problem does not displace the answer.
echo "  service-without-any-node: {image: example/lost:1, deploy: {$(on nowhere)}}" >> stack.yml
run plan --down oak; exits 1; line '✗ shop: .*shop_db will stay down if oak fails.*'
