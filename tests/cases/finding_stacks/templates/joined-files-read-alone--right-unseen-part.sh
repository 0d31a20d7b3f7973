# A part that is not in the repository might have the anchor, so its absence is no certain error.
. "$LIB/joined.sh"
echo 'networks: {back: {}}' > common.yml
deploys_with 'cat common.yml /etc/shop/anchors.yml stack.yml | docker stack deploy -c - shop'
run check --format json; checked stack.yml; holds 'not errors'

# So might any other text that comes first.
while read -r command; do
    deploys_with "$command"
    run check --format json; checked stack.yml; holds 'not errors'
done <<'END'
{ echo 'x-policy: &policy {replicas: 2}'; cat stack.yml; } | docker stack deploy -c - shop
echo 'x-policy: &policy {replicas: 2}' > all.yml; cat stack.yml >> all.yml; docker stack deploy -c all.yml shop
sed "s/TAG/$1/" common.yml stack.yml | docker stack deploy -c - shop
END

deploys_with 'cat stack.yml | docker stack deploy -c - shop'
only_error stack.yml 5 "unknown anchor 'policy'"
