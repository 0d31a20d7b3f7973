# Docker has always refused one stack, and the change is to another.
. "$LIB/lib.sh"
put a.yml <<< 'services: {web: {image: "nginx:1.27"}}'
put b.yml <<< 'services: {api: {image: "example/api:1", port: 80}}'
printf 'docker stack deploy -c %s.yml %s\n' a a b b | put deploy.sh
commit
sed -i s/1.27/1.28/ a.yml
run diff --git HEAD
exits 1
verdict '✗ Docker rejects the unchanged stack b (--changed'
[ "$out" = "$stdout" ] || fail "the error is also printed outside the report"
run diff --git HEAD --changed
exits 0
# Without a change, there is room for the reason.
commit
run diff --git HEAD
says 'unknown key `port`.*b.yml:1.*unchanged stack b.*--changed'
