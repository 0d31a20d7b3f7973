# An inventory above the size limit is not used, and the report says so.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.0\n' | put stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
printf 'nodes:\n  m1: {role: manager}\n' > nodes.yml
truncate -s 65M nodes.yml
run check; exits 0; says 'Not checked: nodes.yml \(it is too large'
run plan; says 'nodes.yml \(it is too large'
attempt nodes check; exits 2; says 'larger than the 64 MiB'
