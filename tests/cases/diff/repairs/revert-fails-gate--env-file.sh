# The version is in an env file. An upgrade for which the settings turned the rule off did run.
. "$LIB/hooks.sh"
shop_with_database
sed -i 's/15.8/${VERSION}/' stack.yml
printf 'set -a\n. ./release.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo VERSION=15.8 > release.env; commit
echo VERSION=16.4 > release.env; commit
git revert --no-edit HEAD
run diff HEAD~; exits 0; says 'never ran'

echo VERSION=16.4 > release.env
printf '[rules]\nimage-major-jump = "off"\n' > swarm-plan.toml
commit
git revert --no-edit HEAD
run diff HEAD~; exits 1
