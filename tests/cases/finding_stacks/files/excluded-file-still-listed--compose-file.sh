# `exclude` also keeps a file that is skipped anyway out of "Not checked".
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' | put stack.yml
echo 'services: {web: {build: .}}' | put docker-compose.yml
echo 'services: {old: {image: "example/old:1.0"}}' | put old/compose.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run check -v; says 'skipped file docker-compose\.yml'; says 'skipped file old/compose\.yml'

echo 'exclude = ["docker-compose.yml", "old/**"]' | put swarm-plan.toml
for command in check plan ports; do run "$command"; exits 0; lacks 'compose\.yml'; done
run check -v; lacks 'skipped file'; says 'docker-compose\.yml: excluded in swarm-plan\.toml'
