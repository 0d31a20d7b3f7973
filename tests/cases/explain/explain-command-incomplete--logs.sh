# Docker refuses the command without a service.
. "$LIB/lib.sh"
run explain 'task: non-zero exit (1)'; says 'docker service logs SERVICE'
