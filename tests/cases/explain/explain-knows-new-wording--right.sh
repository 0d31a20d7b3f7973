# The wording of clients up to 29.7 stays known, and another program's complaint about a JSON body is not Docker's.
. "$LIB/lib.sh"
run explain '(root) Additional property name is not allowed'
exits 0; says 'top.level'
run explain 'services.api.depends_on must be a list'
exits 0; says 'condition'
attempt explain "POST /v2/orders 400: missing property 'quantity'"
lacks 'stack file|docker stack|check` finds'
