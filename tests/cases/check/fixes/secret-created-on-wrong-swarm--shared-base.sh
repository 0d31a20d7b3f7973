# One password serves two swarms, so both need the secret before its only copy is deleted.
. "$LIB/lib.sh"
printf 'docker --context %s stack deploy -c stack.yml shop\n' live trial > deploy.sh
commit
printf 'services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Hq4-zLm82TxB\n' > stack.yml
run check --fix --unsafe-fixes
says 'context live secret create .* and .docker --context trial secret create .*, and then delete'
