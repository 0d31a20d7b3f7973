# The default has three words, so three stacks are deployed.
. "$LIB/lib.sh"
for name in a b c d; do printf 'services:\n  %s:\n    image: example/web:1.4\n' $name > $name.yml; done
echo 'for name in ${@:-a b c}; do docker stack deploy -c $name.yml $name; done' > deploy.sh
run check --format json; holds '[it["name"] for it in report["stacks"]] == ["a", "b", "c"]'
