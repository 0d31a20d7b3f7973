# These words are not Docker's, and name another file.
. "$LIB/lib.sh"
run explain 'failed to load file /etc/prometheus/prometheus.yml: yaml: line 3: did not find expected key'
says 'only in a stack file'
