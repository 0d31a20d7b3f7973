# A filter after the join can remove a `---` or a repeated key, but the anchors stay known.
. "$LIB/joined.sh"
sed -i '1i ---\nversion: "3.8"' common.yml stack.yml
while read -r command; do
    deploys_with "$command"
    run check --format json; checked common.yml stack.yml; holds 'not errors and not warnings'
done <<'END'
cat common.yml stack.yml | grep -v -e '^---' -e '^version' | docker stack deploy -c - shop
cat common.yml stack.yml | sed '/^---/d; /^version/d' | docker stack deploy -c - shop
cat common.yml stack.yml > all.yml; sed -i '/^---/d; /^version/d' all.yml; docker stack deploy -c all.yml shop
END

# `envsubst` removes neither.
deploys_with 'cat common.yml stack.yml | envsubst | docker stack deploy -c - shop'
run check; exits 1; says 'remove the `---`'; lacks 'one.yml'

# Whole stack files can be merged, or be alternatives.
printf 'services:\n  web:\n    image: example/web:1.4\n' | tee common.yml > stack.yml
while read -r command; do
    deploys_with "$command"
    run check --format json; checked common.yml stack.yml; holds 'not errors and not warnings'
done <<'END'
cat common.yml stack.yml | yq ea '. as $it ireduce ({}; . * $it)' - | docker stack deploy -c - shop
(cat common.yml 2>/dev/null || cat stack.yml) | docker stack deploy -c - shop
END
deploys_with '(cat common.yml && cat stack.yml) | docker stack deploy -c - shop'
run check; exits 1; says 'defined twice'
