# The report mentions each correction once. `init` writes a short list, which works without its comment signs.
. "$LIB/lib.sh"
for it in ledger wiki; do printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: COPIES}\n    env_file: live.env\n' | put $it/stack.yml; done
printf 'services:\n  web:\n    image: example/web:1.4\n' | tee gate.yml > live.yml.in
echo 'docker stack deploy --prune -c gate.yml edge' > deploy.sh
commit
run check -v; says 'stack names `ledger` and `wiki` were inferred from.*no deploy script.*run `swarm-plan init`'
run check; exits 1; says 'live\.yml\.in'; says 'swarm-plan remove ledger/stack.yml'
run check -v; says 'placeholders.*swarm-plan add -c ledger/stack.yml'; once 'swarm-plan add -c ledger'

run init; exits 0
[ "$(wc -l < swarm-plan.toml)" -le 20 ] || fail "the settings do not fit on a screen"
grep -zq 'name = "edge".# files = \["gate.yml"\].# prune = true' swarm-plan.toml || fail "the flag is missing"
grep -q 'live.yml.in' swarm-plan.toml || fail "the skipped file is missing"
run init; says 'kept .*discover = false'

sed -i -e '/^# discover/,/^$/s/^# //' -e '1i placeholders = ["COPIES"]' swarm-plan.toml
echo live.env > .gitignore
run check -v; exits 0; says '3 stacks'; lacks 'inferred from|rewritten-by|gitignore|If your deploy'
