# What was not understood may be the label, or the secret.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example.org/app:1
    secrets: [key]
    deploy: {placement: {constraints: [node.labels.db == true]}}
secrets: {key: {external: true}}
END
for inventory in 'nodes: {a: {role: manager, tags: [db]}}' '{nodes: {a: manager}, secrets: {key: {}}}' 'nodes: 3'; do
    echo "$inventory" > nodes.yml
    run check --format short; exits 1; lacks 'stack.yml:[0-9:]+ error'
    run check; says 'looks like this: nodes: node-1'
    attempt plan; lacks ✓
done
exits 2
tail -4 <<< "$out" > nodes.yml
run plan; exits 0
# A key that resembles no known one costs the tick, but not the answer.
echo '{owner: me, nodes: {a: {role: manager, labels: [db=true]}}}' > nodes.yml
run plan; exits 0; says '! .* unknown parts of the inventory'
run ports; exits 0
