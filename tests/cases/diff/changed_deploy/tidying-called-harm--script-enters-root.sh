# The script starts to change to the root of the repository.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
mkdir -p deploy/prod/scripts deploy/prod/swarm; mv stack.yml deploy/prod/swarm; rm deploy.sh
echo 'docker stack deploy -c deploy/prod/swarm/stack.yml shop' > deploy/prod/scripts/deploy.sh; commit
sed -i '1i HERE="$(cd "$(dirname "${BASH_SOURCE[0]}")" \&\& pwd)"\nROOT="$(cd "${HERE}/../../.." \&\& pwd)"\ncd "$ROOT"' deploy/prod/scripts/deploy.sh
run diff HEAD; says '^✓'
