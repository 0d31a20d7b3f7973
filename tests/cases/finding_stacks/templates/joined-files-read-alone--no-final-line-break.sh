# The last line of the first file runs into `services:`, unless the script prints a line break. The fix adds one.
. "$LIB/joined.sh"
truncate -s -1 common.yml
deploys_with '{ cat common.yml; echo; cat stack.yml; } | docker stack deploy -c - shop'
run check; verdict ✓

deploys_with 'cat common.yml stack.yml | docker stack deploy -c - shop'
only_error common.yml 2 'no line break'
run check --fix --unsafe-fixes
run check; verdict ✓
