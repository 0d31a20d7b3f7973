# The `check` that `add` suggests works from the current directory.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stacks/web.yml
echo '# Notes' | put docs/notes.md
commit
cd docs
run add -c ../stacks/web.yml shop; says 'run `swarm-plan check ../stacks/web.yml`'
run check ../stacks/web.yml --format json; holds 'report["stacks"][0]["name"] == "shop"'
