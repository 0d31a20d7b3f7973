# `-o` accepts a device and a pipe.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
run diff HEAD -o /dev/null; exits 0; says 'no changes'
run diff HEAD -o /dev/stdout; says 'swarm-plan/diff'
