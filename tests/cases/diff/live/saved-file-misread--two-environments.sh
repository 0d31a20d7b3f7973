# Two deploys with the same name and files are each compared with their own saved changes.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
for name in staging production; do
    echo TAG=1.4 > $name.env
    echo "set -a; . ./$name.env; docker --context $name stack deploy -c stack.yml shop" > deploy-$name.sh
done
commit
for name in staging production; do
    run diff HEAD -o "$HOME/changes.json"; exits 0
    run diff HEAD --check "$HOME/changes.json"; exits 0
    echo TAG=1.5 > $name.env
    run diff HEAD --check "$HOME/changes.json"; exits 1
done
