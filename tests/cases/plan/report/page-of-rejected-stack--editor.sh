# If Docker rejects every stack, the editor shows the error in place of the page. It recognizes the page by its empty
# list of plans, and reads the error from standard error.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", portz: []}}' > stack.yml
run plan -c stack.yml -s shop --format html; exits 1; says 'id="data">\[\]</script>'
out=$(cat "$HOME/stderr"); says 'Docker will reject the stack shop error: unknown key `portz`'
