# A file is in the way of the folder for saved passwords, so the fix is withheld and the password stays where it is.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17.2
    environment:
      POSTGRES_PASSWORD: Hq4-zLm82TxB
END
touch .swarm-plan-secrets
attempt check --fix --unsafe-fixes; says 'swarm-plan-secrets'; lacks 'Hq4-zLm82TxB'
grep -qF Hq4-zLm82TxB stack.yml || fail "the only copy of the password is gone"

# A preview saves nothing. After the real fix, `check` mentions the copy until it is deleted.
rm .swarm-plan-secrets
run check --fix --unsafe-fixes --diff; says 'POSTGRES_PASSWORD_FILE'
[ ! -e .swarm-plan-secrets ] || fail "the preview has saved the password"
run check --fix --unsafe-fixes
grep -rqF Hq4-zLm82TxB .swarm-plan-secrets || fail "the password was not saved"
run check; says 'saved passwords in .swarm-plan-secrets'; says 'COPY'
rm -r .swarm-plan-secrets
run check; lacks 'saved passwords'
