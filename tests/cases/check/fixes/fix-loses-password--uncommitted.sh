# A password that the last commit lacks is saved privately, outside Git, and never over an earlier one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
write_stack() {
    put stack.yml <<END
services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: "$1"
END
}
saved=.swarm-plan-secrets/shop_db_postgres_password
write_stack Hq4-zLm82TxB
commit
run check --fix --unsafe-fixes
says 'line 5 of stack.yml in commit'
[ ! -e .swarm-plan-secrets ] || fail "a committed value was saved"

write_stack Hq4-zLm82
run check --diff --unsafe-fixes
[ ! -e .swarm-plan-secrets ] || fail "--diff has written a file"
run check --fix --unsafe-fixes
says "docker secret create shop_db_postgres_password $saved"; says 'delete that file'; lacks Hq4
[ "$(stat -c %a $saved)" = 600 ] || fail "others can read the file"
[ "$(git status --porcelain)" = ' M stack.yml' ] || fail "Git sees the file"

# This fix removes the variable, because the image refuses to have both.
write_stack Vn7cRd35KwP
echo '      POSTGRES_PASSWORD_FILE: /run/password' >> stack.yml
run check --fix --unsafe-fixes
grep -rqF Vn7cRd35KwP stack.yml .swarm-plan-secrets || fail "the password is gone"

write_stack Tz8wQe61JsY
run check --fix --unsafe-fixes
[ "$(cat $saved) $(cat $saved.2)" = 'Hq4-zLm82 Tz8wQe61JsY' ] || fail "a value is lost"
