# One run repairs a mistake that hides a password, and then moves that password to a secret. The value is saved unless
# the last commit has it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
write_stack() {
    printf '%s\n' services: '  db:' '    image: postgres:17' "$@" | put stack.yml
}
saved=.swarm-plan-secrets/shop_db_postgres_password
is_saved() {
    grep -q POSTGRES_PASSWORD_FILE stack.yml || fail "the password was not moved"
    says "docker secret create shop_db_postgres_password $saved"; lacks Hq4-zLm82TxB
    [ "$(cat $saved)" = Hq4-zLm82TxB ] || fail "the password is gone"
    rm -r .swarm-plan-secrets
}
write_stack
commit

for key in 'enviroment:' 'env:' 'environment'; do
    for options in '' --changed --new; do
        write_stack "    $key" '      POSTGRES_PASSWORD: Hq4-zLm82TxB'
        run check --fix --unsafe-fixes ${options:+"$options"}
        is_saved
    done
done

write_stack '    enviroment:' '      POSTGRES_PASSWORD: Hq4-zLm82TxB'
commit
run check --fix --unsafe-fixes
says 'line 5 of stack.yml in commit'
[ ! -e .swarm-plan-secrets ] || fail "a committed value was saved"
