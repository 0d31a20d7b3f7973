# `--last` follows the first parent of a merge, ends where a shallow clone does, and has the same verdicts in JSON.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit 'Add the shop'
git switch -qc side
sed -i 's/image/imaeg/' stack.yml; commit 'Make a typo'
sed -i 's/imaeg/image/; s/1.4/1.5/' stack.yml; commit 'Release on a branch'
git switch -q main
git -c user.name=test -c user.email=test@example.org merge -q --no-ff -m 'Merge the release' side
sed -i 's/image/imaeg/' stack.yml; commit 'Break the stack'
echo 'not committed' > stack.yml

run diff --last 2; exits 0
says '✗ [0-9a-f]+ Break the stack .*imaeg.* ✓ [0-9a-f]+ Merge the release'; says '1 of these 2'; lacks 'typo|on a branch'
[ "$(cat stack.yml)" = 'not committed' ] || fail 'the work tree has changed'
run diff --last 9 --format json; exits 0
holds '[it["subject"] for it in report["commits"]][:2] == ["Break the stack", "Merge the release"]'

git clone -q --depth 2 "file://$PWD" ../shallow
cd ../shallow
run diff --last 9; exits 0; says 'Break the stack'; says 'shallow'; lacks 'Merge the release'
attempt diff --last 0; exits 2
