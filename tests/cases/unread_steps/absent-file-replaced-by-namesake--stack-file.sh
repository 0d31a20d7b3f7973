# The script deploys a file that is gone. That of another directory does not take its place.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put trial/stack.yml
for path in stack.yml live/stack.yml; do
    printf 'cd "$(dirname "$0")"\ndocker stack deploy -c %s store\n' $path > deploy.sh
    run check --format json; holds '"store" not in [it["name"] for it in report["stacks"]]'
done
