# With two `-c`, Docker reads each file alone. Their sections are merged, and their anchors are not shared.
. "$LIB/joined.sh"
echo 'services: {web: {image: "example/web:1.3"}}' >> common.yml
for command in 'deploy -c common.yml -c stack.yml shop' 'config -c common.yml -c stack.yml | docker stack deploy -c - shop'; do
    deploys_with "docker stack $command"
    only_error stack.yml 5 'unknown anchor'
done
