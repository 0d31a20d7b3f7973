# Two updates of the same length overlap in one deploy, and add up in steps.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {}, cedar: {}}' | put nodes.yml
echo 'services: {api: {image: "example/api:1.4"}, web: {image: "example/web:1.4", depends_on: [api]}}' | put stack.yml
run plan --show updates --assume pull=1s,start=9s,stop=1s
says 'one deploy takes about 1[5-9]s, and a deploy in 2 steps about 3[0-9]s'
