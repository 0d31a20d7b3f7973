# Every command gives a word the same meaning: a stack's name, else a folder with stacks, else a word of a label.
# `check` adds the stacks of a folder with that name, so that a gate misses none.
. "$LIB/lib.sh"
echo 'services: {board: {image: "example/board:2"}}' > office.yml
echo 'services: {mail: {image: "example/mail:2"}}' | put office/stack.yml
echo 'services: {blue: {image: "example/web:2"}}' > site.prod.yml
echo 'services: {green: {image: "example/web:2"}}' > site.staging.yml
echo 'level=warn' | put prod/site.conf
put deploy.sh <<'END'
docker stack deploy -c office.yml office
docker stack deploy -c office/stack.yml post
END
echo 'docker stack deploy -c site.prod.yml site' > deploy-prod.sh
echo 'docker stack deploy -c site.staging.yml site' > deploy-staging.sh
commit
run check office --format json; says 'office\.yml'; says 'office/stack'
run check office/; says 'office/stack'; lacks 'office\.yml'
run config office; says board
run config office/; says mail
run check prod; says 'site\.prod\.yml'; lacks staging
run config prod; says blue

# Outside a repository, the name of a clone means all of its stacks.
mv office.yml stack.yml
sed -i 's/-c office.yml office/-c stack.yml shop/' deploy.sh
cd ..
run check shop --format json; holds 'len(report["stacks"]) == 4'
