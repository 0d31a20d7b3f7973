# An empty commit and a merge lie between the refused change and its revert. Git is set up to show merges differently.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", deploy: {mode: replicated}}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
git config log.diffMerges combined
git config user.name Example
git config user.email dev@example.com
git checkout -q -b topic
sed -i s/replicated/global/ stack.yml
commit
git checkout -q -
git merge -q --no-ff -m merge topic
git commit -q --allow-empty -m empty
sed -i s/global/replicated/ stack.yml
run diff HEAD; exits 0; says 'this reverts'
