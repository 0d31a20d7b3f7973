# A misspelled label is corrected, and not added to a node.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {labels: {storage: fast}}}' > nodes.yml
for typo in 'storag == fast' 'storage == fsat'; do
    echo "services: {app: {image: 'example/app:1.0', deploy: {placement: {constraints: [node.labels.$typo]}}}}" > stack.yml
    run plan; says 'did you mean `(storage|fast)`'; lacks 'label-add'
    run check; says 'did you mean'; lacks 'label-add'
    run check --fix --unsafe-fixes
    grep -q 'labels.storage == fast' stack.yml || fail 'the constraint was not corrected'
done
