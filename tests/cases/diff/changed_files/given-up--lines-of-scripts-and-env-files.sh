# A deploy command without a file, and a line of an env file that is not followed, are named.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:1.27", environment: {MODE: "$MODE"}}}'
printf 'set -a\nMODE=live\n' | put prod.env
printf 'set -a\n. ./prod.env\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
commit
run check
lacks 'prod.env:|deploy.sh:'

echo 'source ./more.env' >> prod.env
echo 'docker stack deploy -c /etc/stacks/backup.yml backup' >> deploy.sh
run check
exits 0
says 'Not checked:.*prod.env:3'
says 'Not checked:.*deploy.sh:4'

# An entry in the settings hides no other deploy.
printf '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\n' | put swarm-plan.toml
run check
says 'Not checked:.*deploy.sh:4'
rm swarm-plan.toml

printf 'MODE=test\ndeclare -x MODE="live"\n' | put prod.env
run config
says 'MODE: live'
