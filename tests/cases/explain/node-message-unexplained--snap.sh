# Docker from a snap cannot write to most directories of its node.
. "$LIB/lib.sh"
run explain 'mkdir /var/lib/docker: read-only file system'
exits 0; says 'snap list docker'; lacks 'config or a secret'
