# A 16th customer is added to a `case`. The others are still deployed, so none is called removed, and their errors get no ✓.
. "$LIB/customers.sh"
customers 1; rm -r customers
script() {
    echo 'case $1 in'
    for name in $(seq -f 'shop%02g' "$1"); do echo "$name) export TAG=1.4 REPLICAS=2 NAME=$name;;"; done
    printf '%s\n' '*) exit 1;;' 'esac' 'docker stack deploy -c stack.yml "$NAME"'
}
script 15 > deploy.sh; commit
script 16 > deploy.sh
run diff HEAD; lacks 'stack rm|no longer in the repository'
script 30 | sed 's/REPLICAS=2 NAME=shop20/REPLICAS=two NAME=shop20/' > deploy.sh
run check; verdict not ✓
