# Docker has always refused one stack, and the change is to another.
. "$LIB/lib.sh"
put a.yml <<< 'services: {web: {image: "nginx:1.27"}}'
put b.yml <<< 'services: {api: {image: "example/api:1", port: 80}}'
printf 'docker stack deploy -c %s.yml %s\n' a a b b | put deploy.sh
commit
sed -i s/1.27/1.28/ a.yml
run diff --git HEAD
exits 1
says '✗ b is unchanged, but cannot be deployed.*--changed'
[ "$out" = "$stdout" ] || fail "the error is also printed outside the report"
run diff --git HEAD --changed
exits 0
# Without a change, there is room for the reason.
commit
run diff --git HEAD
says 'b is unchanged.*b.yml:1.*Docker will reject the file: unknown key `port`.*--changed'
