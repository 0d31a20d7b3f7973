# The list of rules shows the levels that their findings can have.
. "$LIB/lib.sh"
run rules; says 'restart-max-attempts info-warning'; says 'secret-in-label info-error'
run rules restart-conflict --format json; holds 'report["rules"][0]["levels"] == ["info", "warning"]'
