# An anchor that no earlier file defines is still an error.
. "$LIB/joined.sh"
deploys_with 'docker stack deploy -c <(cat stack.yml common.yml) shop'
only_error stack.yml 5 "unknown anchor 'policy'"

deploys_with 'docker stack deploy -c <(cat common.yml stack.yml) shop'
sed -i 's/\*policy/*restarts/' stack.yml
only_error stack.yml 5 "unknown anchor 'restarts'"
