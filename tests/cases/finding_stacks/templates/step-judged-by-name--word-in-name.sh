# A word in the name of an unknown tool does not show that it only reads.
. "$LIB/lib.sh"
echo 'services: {feed: {image: "example/feed:1.0", deploy: {replicas: auto}}}' > stack.yml
check_after() { printf '%s\ndocker stack deploy -c stack.yml shop\n' "$1" > deploy.sh; run check; }
check_after 'size-for-host stack.yml'; exits 0
check_after 'timeout 60 flint stack.yml'; exits 0
check_after 'timeout 60 npx dclint stack.yml'; exits 1
check_after 'tidy-code .'; exits 1
