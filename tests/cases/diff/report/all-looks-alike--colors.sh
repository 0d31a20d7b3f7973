# Names are bold, places dim, old values red and new ones green. Without colors and links, the text is the same.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
commit

echo 'services: {web: {image: "example/web:1.5", privileged: true}}' | put stack.yml
styled() { grep -qF -- $'\e'"[$1m$2" <<< "$out" || fail "\`$last\` does not have $2 in the style $1"; }
run diff main --color always; styled 1 web; styled 2 stack.yml:1; styled 31 1.4; styled 32 1.5
run plan --color always; styled 1 web
run check --color always; styled 2 stack.yml:1
export COLUMNS=40
for command in check plan 'diff main'; do
    run $command --color always; plain=$(sed $'s/\e\\[[0-9;]*m//g; s/\e]8;;[^\e]*\e.//g' <<< "$out")
    run $command; [ "$out" = "$plain" ] || fail "colors change the text of $command"
done
