# A playbook passes another name to the script.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
echo 'docker stack deploy -c stack.yml "$1"' > deploy.sh
printf -- '- hosts: managers\n  tasks:\n    - command: /srv/app/deploy.sh market\n' > site.yml; commit
sed -i s/market/bazaar/ site.yml
run diff HEAD; verdict not ✓
says 'change to site\.yml was not checked'
