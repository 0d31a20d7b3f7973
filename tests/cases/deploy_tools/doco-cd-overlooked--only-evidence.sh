# `.doco-cd.yml` shows that a file is deployed, even if that has no key that only Swarm reads.
. "$LIB/lib.sh"
echo 'name: till' > .doco-cd.yml
printf 'services:\n  web:\n    image: example/web:1.4\n' > compose.yaml
commit
run check --format json; holds '[(it["name"], it["evidence"]) for it in report["stacks"]] == [("till", "deployed")]'
