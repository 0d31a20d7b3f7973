# If Docker rejects every stack, there is no page. The editor shows the error instead.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", portz: []}}' > stack.yml
run plan -c stack.yml -s shop --format html; exits 1; says 'Docker will reject the stack shop error: unknown key `portz`'
[ -z "$stdout" ] || fail 'it prints a page'
