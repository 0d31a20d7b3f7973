# Each explanation covers the second cause of its message, and needs no closing punctuation.
. "$LIB/lib.sh"
run explain 'This node is not a swarm manager.'; says 'node\.role == manager'
run explain 'only updates to Labels are allowed'; says 'check --new'
run explain 'assigned node no longer meets constraints'; says 'finished jobs'
run explain 'network "proxy" is declared as external, but could not be found'; says 'network create.* proxy'
