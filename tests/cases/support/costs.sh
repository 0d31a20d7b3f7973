# Functions for the cases about the tables of a plan. The nodes are three managers, so any one can fail.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'nodes: {ash: {role: manager}, elm: {role: manager}, oak: {role: manager}}' | put nodes.yml

# on NODE: the placement that pins a service.
on() { echo "placement: {constraints: [node.hostname == $1]}"; }

# route NAME: the labels of a route to NAME.example.org.
route() {
    echo "labels: [traefik.enable=true, 'traefik.http.routers.$1.rule=Host(\`$1.example.org\`)', traefik.http.services.$1.loadbalancer.server.port=80]"
}

# line PATTERN: a whole line of the output matches this extended regular expression.
line() { grep -qxE -- "$1" <<< "$out" || fail "\`$last\` has no line /$1/"; }
