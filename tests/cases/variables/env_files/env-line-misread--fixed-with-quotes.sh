# Each line gets a warning. After the fix, Bash reads what was meant.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", environment: {SETTING: "${SETTING}"}}}'
printf 'set -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
commit
for value in '-Xms1g -Xmx2g' '/list?a=1&b=2' 'Host=db;Mode=fast' 'red|green' '{"a": 1}' "it's" 'Host(`a`)' 'Shop <shop@example.org>'; do
    printf 'UNUSED=two words\nSETTING=%s # note\nLAST=1\n' "$value" > live.env
    run check --format json
    holds '[(it["rule"], it["path"], it["range"]["start"]["line"]) for it in warnings] == [("env-line-misread", "live.env", 2)]'
    run check --fix --unsafe-fixes
    [ "$(bash -c '. ./live.env 2> /dev/null; echo "$SETTING $LAST"')" = "$value 1" ] || fail "not fixed: $(cat live.env)"
    run check --format json; holds 'not warnings'
done
