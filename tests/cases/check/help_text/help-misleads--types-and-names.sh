# The help must lead to a file that Docker accepts.
. "$LIB/lib.sh"
check() { printf 'services:\n  worker:\n    image: example/web:1.4\n    %s\n' "$1" > stack.yml; run check -c stack.yml "${@:2}"; exits 1; }
check 'ports: [{target: 10000-10999}]'; says 'short form, such as `"10000-10999"`'; lacks 'without quotes'
check 'ports: [{target: "80"}]'; says 'without quotes'
check 'deploy: {placement: {constraints: [node.role: manager]}}'; says 'an item of `constraints`'; says 'node.role == manager'
printf 'services:\n  workers:\n    deploy: {replicas: 2}\n' > prod.yml
check 'init: true' -c prod.yml; says 'did you mean `worker`'
printf 'nodes:\n  m1: {role: manager, labels: {disk: hdd}}\n' > nodes.yml
check 'deploy: {placement: {constraints: [node.labels.disk == ssd]}}'; says 'only value of `node.labels.disk` on the nodes is `hdd`'
