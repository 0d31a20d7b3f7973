# The comment has the table of the placement only on request.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n' > stack.yml
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
commit
sed -i 's/1.4/1.5/' stack.yml; run diff --git HEAD --format markdown; says '1.4 → 1.5'; lacks 'After the deploy'
sed -i 's/: 2/: 3/' stack.yml; run diff --git HEAD --format markdown --show placement; says 'After the deploy'
