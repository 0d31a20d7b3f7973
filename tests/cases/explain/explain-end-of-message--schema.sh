# People paste only the part of a message that they take for the error.
. "$LIB/lib.sh"
run explain 'Additional property include is not allowed'; says 'Pass every file'
run explain 'depends_on must be a list'; says depends-on-long-form
run explain 'cpus must be a string'; says '`docker compose config` removes the quotes'
attempt explain 'must be a list'; exits 2
