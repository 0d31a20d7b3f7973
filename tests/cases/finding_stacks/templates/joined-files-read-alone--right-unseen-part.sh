# A part that is not in the repository might have the anchor, so its absence is no certain error.
. "$LIB/joined.sh"
echo 'networks: {back: {}}' > common.yml
deploys_with 'cat common.yml /etc/shop/anchors.yml stack.yml | docker stack deploy -c - shop'
run check --format json; checked stack.yml; holds 'not errors'
