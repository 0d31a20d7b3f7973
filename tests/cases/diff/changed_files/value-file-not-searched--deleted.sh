# Only the old tree has the file that the script reads.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
echo 1.4 > VERSION
printf 'export TAG=$(cat VERSION)\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
rm VERSION
run diff HEAD; verdict not ✓; says VERSION
