# Settings, configs and scripts are read from the index too.
. "$LIB/hooks.sh"
shop
printf '    configs: [site]\nconfigs: {site: {file: site.ini}}\n' >> stack.yml
echo a=1 > site.ini; touch swarm-plan.toml
commit
git rm -q --cached site.ini
echo 'exclude = ["stack.yml"]' > swarm-plan.toml
try_commit; exits 1; says 'site\.ini'
git reset -q --hard
echo 'services: {wiki: {image: "example/wiki:1"}}' > wiki.yml
echo 'docker stack deploy -c wiki.yml wiki' >> deploy.sh; git add deploy.sh
try_commit; lacks ✓; says 'wiki\.yml'
