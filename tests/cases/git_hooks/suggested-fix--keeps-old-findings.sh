# With `--new`, the fixes change only what the report lists. The same mistake in another service is older.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.0\n    deploy: {replica: 2}\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
printf '  api:\n    image: example/api:1.0\n    deploy: {replica: 3}\n' >> stack.yml
git add -A
hook stack.yml; exits 1; says 'fix 1 problem'
read -ra words <<< "$(grep -oE 'check --fix.* stack\.yml' <<< "$out")"
run check --diff --unsafe-fixes --new; says 'replicas: 3'; lacks 'replicas: 2'
run "${words[@]}"; exits 0; says 'fixed 1 problem'
grep -q 'replicas: 3' stack.yml
grep -q 'replica: 2' stack.yml
run check --fix --unsafe-fixes --changed stack.yml
grep -q 'replicas: 2' stack.yml
