# `xargs -i` takes no value, and replaces `{}`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > web.yml
echo 'ls *.yml | xargs -i docker stack deploy -c {} storefront' > deploy.sh
run plan; says storefront
