# A stack outside a sparse checkout is in neither side.
. "$LIB/hooks.sh"
shop
echo 'services: {wiki: {image: "example/wiki:1"}}' | put wiki/stack.yml
echo 'docker stack deploy -c wiki/stack.yml wiki' >> deploy.sh
commit
git sparse-checkout set other
sed -i s/1.4/1.5/ stack.yml
run diff HEAD; exits 0; lacks wiki_web
try_commit -a; exits 0; lacks 'cannot read'
says 'no new problems'
