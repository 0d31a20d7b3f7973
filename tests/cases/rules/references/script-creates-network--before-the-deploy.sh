# The swarm lacks the external network only until the script creates it.
. "$LIB/lib.sh"
printf 'nodes:\n  solo: {role: manager}\nnetworks: []\n' | put nodes.yml
printf 'services: {web: {image: "example/web:1.4", networks: [edge]}}\nnetworks: {edge: {external: true}}\n' | put stack.yml
printf 'docker network create -d overlay edge\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
commit
run check; exits 0
sed -i 's/edge/other/' deploy.sh
run check; exits 1
