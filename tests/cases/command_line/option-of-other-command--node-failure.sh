# Options that ask for a node failure lead to `plan --down`.
. "$LIB/lib.sh"
for option in --fail-node --without --node-down; do
    attempt plan "$option" w1; exits 2; says '--down NODE'
done
attempt check --down w1; exits 2; says 'swarm-plan plan --down NODE'
