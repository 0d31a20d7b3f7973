# Prometheus cannot create its lock file here. That is a matter of permissions, and not of a second task.
. "$LIB/lib.sh"
attempt explain 'err="opening storage failed: lock DB directory: open /prometheus/lock: permission denied"'
[ -n "$out" ] || fail "it printed nothing"
lacks 'start-first|second replica'
run explain '[ERROR] InnoDB: Unable to lock ./ibdata1 error: 11'
exits 0; says 'start-first'
