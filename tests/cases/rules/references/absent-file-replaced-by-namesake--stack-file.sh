# The script deploys a file that is gone. That of another directory does not take its place.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put trial/stack.yml
for path in stack.yml live/stack.yml; do
    printf 'cd "$(dirname "$0")"\ndocker stack deploy -c %s store\n' $path > deploy.sh
    run check --format json; holds '"store" not in [it["name"] for it in report["stacks"]]'
done
rm deploy.sh
command='docker stack deploy -c stack.yml store'
for file in "deploy.sh=$command" "Makefile=deploy:\n\t$command" ".gitlab-ci.yml=deploy:\n  script: [$command]"; do
    printf '%b\n' "${file#*=}" > "${file%%=*}"
    run check --format json; holds '"store" not in [it["name"] for it in report["stacks"]]'
    rm "${file%%=*}"
done
# An installer downloads that very file.
printf 'curl -O https://example.org/shop/main/trial/stack.yml\n%s\n' "$command" > install.sh
run check --format json; holds '[it["name"] for it in report["stacks"]] == ["store"]'
