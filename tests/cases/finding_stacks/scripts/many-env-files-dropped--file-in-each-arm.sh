# Each arm of a `case` loads its own env file. Breaking one beyond the 16th gets no ✓, and the swarm's stack is not said to lack a file.
. "$LIB/customers.sh"
customers 20
{ echo 'set -a; case $1 in'
  for name in $(seq -f 'shop%04g' 20); do echo "$name) . customers/$name.env; NAME=$name;;"; done
  printf '%s\n' 'esac' 'docker stack deploy -c stack.yml "$NAME"'; } > deploy.sh
commit
sed -i s/REPLICAS=2/REPLICAS=two/ customers/shop0020.env
run diff HEAD; verdict not ✓
hook; verdict not ✓
run check; verdict not ✓
