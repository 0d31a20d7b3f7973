# A word of a label selects its deploy in every command, and `diff` compares it with its own past.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:${TAG}"}}' > stack.yml
echo TAG=1.5 > staging.env
echo TAG=1.4 > production.env
put Makefile <<< $'staging production:\n\tset -a; . ./$@.env; docker --context $@ stack deploy -c stack.yml shop'
commit
run check --format json
holds '[it["label"] for it in report["stacks"]] == ["shop (production)", "shop (staging)"]'
run plan prod; exits 0; says 'shop \(production\):'; lacks staging
run plan prod --format json; holds 'report["labels"] == ["shop (production)"]'
run config staging; says 'web:1\.5'
run config 'shop (production)'; says 'web:1\.4'
attempt config shop; exits 2; says 'shop \(staging\)'
run check staging --format json; holds 'len(report["stacks"]) == 1'
run diff --git main staging; verdict '✓ no changes'
attempt plan qa; exits 2
