# `rules` and `man` are readable in a terminal, and complete in a pipe.
. "$LIB/lib.sh"
in_terminal() { last="swarm-plan $1" out=$(script -qec "stty cols 80 rows 50; '$SWARM_PLAN' $1" /dev/null < /dev/null); }

in_terminal rules; says 'secrets +[0-9]+'; lacks 'undefined-network'
[ "$(wc -l <<< "$out")" -le 24 ] || fail "the overview does not fit on one screen"
in_terminal 'rules references'; says 'undefined-network'
in_terminal 'rules -v'; says 'undefined-network'
run rules; says 'undefined-network'

in_terminal man; says 'swarm-plan man > swarm-plan.1'; lacks '\.SH '
run man; says '\.SH '
