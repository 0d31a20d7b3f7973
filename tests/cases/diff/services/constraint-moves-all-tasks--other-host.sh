# No node has two host names, so the tasks restart whatever the nodes are. A node can have two labels.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2, placement: {constraints: ["%s"]}}\n' "$1"; }
outcome() { stack "$1" > old.yml; stack "$2" > new.yml; run diff -s shop old.yml new.yml --format json; holds "outcomes['shop_web'] == '$3'"; }
outcome 'node.hostname == a' 'node.hostname == b' restart
run diff -s shop old.yml new.yml; says 'web will restart.*2 tasks'; lacks 'might restart'
outcome 'node.role == manager' 'node.role != manager' restart
outcome 'node.hostname != a' 'node.hostname != b' unknown
outcome 'node.labels.ssd == yes' 'node.labels.gpu == yes' unknown
