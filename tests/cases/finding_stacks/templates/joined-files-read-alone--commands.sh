# Each of these commands gives Docker one text, so the anchor of the first file is known in the second.
. "$LIB/joined.sh"
while read -r command; do
    deploys_with "$command"
    run check --format json
    checked common.yml stack.yml
    holds 'len(report["stacks"]) == 1 and not errors and not warnings'
done <<'END'
docker stack deploy -c <(cat common.yml stack.yml) shop
cat common.yml stack.yml | docker stack deploy -c - shop
cat ./*.yml | docker stack deploy -c - shop
cat common.yml stack.yml | envsubst | docker stack deploy -c - shop
envsubst < stack.yml | cat common.yml - | docker stack deploy -c - shop
cat common.yml <(echo) stack.yml | docker stack deploy -c - shop
{ cat common.yml; echo; cat stack.yml; } | docker stack deploy -c - shop
for file in common.yml stack.yml; do cat "$file"; echo; done | docker stack deploy -c - shop
{ cat common.yml; printf '\n'; cat stack.yml; } | docker stack deploy -c - shop
{ echo 'version: "3.8"'; cat common.yml stack.yml; } | docker stack deploy -c - shop
{ cat common.yml; sed "s/TAG/$1/" stack.yml; } | docker stack deploy -c - shop
cat common.yml > all.yml; sed "s/TAG/$1/" stack.yml >> all.yml; docker stack deploy -c all.yml shop
cat -s -- common.yml stack.yml | docker stack deploy -c - shop
cat common.yml stack.yml > all.yml; docker stack deploy -c all.yml shop
cat common.yml > all.yml; echo >> all.yml; cat stack.yml >> all.yml; docker stack deploy -c all.yml shop
cat common.yml stack.yml | docker stack config -c - | docker stack deploy -c - shop
ssh manager 'cd /srv/shop && cat common.yml stack.yml | docker stack deploy -c - shop'
END

mkdir parts
mv common.yml stack.yml parts
deploys_with 'cat parts/* | docker stack deploy -c - shop'
run check --format json; checked parts/common.yml parts/stack.yml; holds 'not errors and not warnings'
