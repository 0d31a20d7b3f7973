# Two stacks stop looking like copies when an image is renamed. Their common port is not new, but an added one is.
. "$LIB/lib.sh"
echo 'nodes: {alder: {role: manager}}' > nodes.yml
for name in north south; do
    put "$name/stack.yml" <<'END'
services:
  web:
    image: example/web:1.4
    ports: ["8080:80"]
    deploy: {replicas: 1}
  worker: {image: 'example/worker:1.4'}
END
done
commit
sed -i 's,example/worker,example/jobs,' south/stack.yml
run check; says 8080
run check --new; says 'no new problems'
run diff HEAD --new --changed --fail-on warning; says worker; exits 0

sed -i 's/8080/8081/' south/stack.yml
commit
sed -i 's/8081/8080/; s,example/jobs,example/queue,' south/stack.yml
run check --new; says 8080; verdict not ✓
