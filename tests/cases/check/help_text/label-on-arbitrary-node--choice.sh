# Only the owner knows which node the label is true of, unless just one node can work.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {}, cedar: {}}' | put nodes.yml
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role == worker, node.labels.amd == true]}}}}' | put stack.yml
run check; says 'label-add amd=true NODE'
sed -i s/worker/manager/ stack.yml
run check; says 'label-add amd=true boss'
