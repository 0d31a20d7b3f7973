# A saved page must say when it was made, and which commit it describes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for version in 27 28 29; do
    echo "services: {web: {image: 'nginx:1.$version'}}" > stack.yml
    commit
done
run diff HEAD~1 --format html; says "compared on [0-9-]{10} in the working tree of commit $(git rev-parse --short=8 HEAD)"
run diff HEAD~2 HEAD~1 --format html; says "compared on [0-9-]{10} at commit $(git rev-parse --short=8 HEAD~1)"
