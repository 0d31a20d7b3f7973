# Deploys that differ only in their targets are both checked, and are named after them.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:1.4"}}' > stack.yml
echo 'for it in east west; do docker --context $it stack deploy -c stack.yml shop; done' > deploy.sh
commit
for words in '' '--changed stack.yml' stack.yml; do
    run check --format json $words
    holds '[it["label"] for it in report["stacks"]] == ["shop (east)", "shop (west)"]'
done
