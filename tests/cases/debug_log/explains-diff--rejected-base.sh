# The log says which commit replaces a base that Docker rejects, and why the hook lowers a severity.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", deploy: {mode: replicated}}}' > stack.yml
commit
deployable=$(git rev-parse HEAD | cut -c 1-8)
sed -i 's/mode: replicated/mdoe: global/' stack.yml
commit
sed -i s/mdoe/mode/ stack.yml

SWARM_PLAN_LOG=debug hook stack.yml
says "Docker rejects the base, so commit $deployable replaces it"
says 'at stack.yml:1 is lowered from error to warning, because it assumes that the previous version is deployed'
