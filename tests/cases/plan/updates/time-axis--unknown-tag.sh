# A tag that only the deploy knows does not keep the update from being simulated.
. "$LIB/lib.sh"
echo 'services: {api: {image: "example/api:${TAG}", environment: {LEVEL: info}}}' > stack.yml
echo 'TAG=$(git describe) docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i s/info/debug/ stack.yml
run diff main --show updates; says 'shop_api 1st ░'
