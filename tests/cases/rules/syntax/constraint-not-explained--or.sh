# The help shows what to write, and the error of Docker has only its reason.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
try() { echo "services: {a: {image: 'example/a:1', deploy: {placement: {constraints: ['$1']}}}}" > stack.yml; run check; exits 1; }
try 'node.hostname == w1 || node.hostname == w2'; says 'same label'; lacks 'rpc error'
try 'node.role = manager'; says 'write .node.role == manager'
