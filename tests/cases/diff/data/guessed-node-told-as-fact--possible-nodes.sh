# A restart is certain only if it follows for every node that the task can be on.
. "$LIB/hooks.sh"
shop
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
echo '    deploy: {placement: {constraints: [node.role == worker]}}' >> stack.yml
commit
constrain() { sed -i "s/\[node.*\]/[node.hostname $1]/" stack.yml; run diff HEAD; }
constrain '== w1'; says 'web might restart'
constrain '== w2'; says 'web might restart'
constrain '== m1'; says 'web will restart'
constrain '!= m1'; says 'without a restart'
