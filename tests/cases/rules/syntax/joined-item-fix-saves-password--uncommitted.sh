# The fix only moves the second item. The password of the first stays, so no copy of it is saved.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.0\n    environment:\n      - DB_PASSWORD=Hunter2Kd83jd\n       - B=c\n' > stack.yml
run check --fix --unsafe-fixes --select list-item-joined
grep -q '^      - B=c$' stack.yml || fail "the item was not moved"
lacks 'removed value'
[ ! -e .swarm-plan-secrets ] || fail "the password was saved"
