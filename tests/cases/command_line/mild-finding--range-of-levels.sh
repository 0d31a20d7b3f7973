# The list of rules shows their usual severities, and a page also shows the others.
. "$LIB/lib.sh"
run rules; says 'image-major-jump error'; lacks 'warning-error'
COLUMNS=80 run rules; once 'database cannot read the data of its old version'
run rules secret-in-label; says 'error .can also be info or warning'
run rules restart-conflict --format json; holds 'report["rules"][0]["levels"] == ["info", "warning"]'
