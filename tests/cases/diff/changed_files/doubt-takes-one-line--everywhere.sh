# A changed input that was not understood gets `?`, and fails only if the settings say so.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
END
put deploy.sh <<'END'
export TAG=$(choose releases.json)
docker stack deploy -c stack.yml shop
END
echo '{"web": "1.4"}' > releases.json
commit
echo '{"web": "2.0"}' > releases.json
run check --new --fail-on warning; exits 0; says '^The change to releases.json was not checked\. It affects the deploy.s variable .TAG.\. \? no new problems in shop; 1 changed file was not checked $'
run check --new --format github; silent
run diff HEAD --fail-on warning; exits 0; verdict '?'; says '^The change to releases'; lacks help
run diff HEAD --format markdown; says '^### ❔ 1 changed file'
run diff HEAD --format html; says 'aria-hidden="true">\?<'
run diff HEAD --format json; says '"doubtful"'; says changed-files
mkdir "$HOME/reports"
run check --images=false --gate="$HOME/reports" --gate-base=HEAD --gate-only-new=true; exits 0; verdict '?'
if grep -q releases.json "$HOME/reports/annotations.txt"; then fail 'it has an annotation'; fi

echo '    volumes: [/data]' >> stack.yml
run diff HEAD; verdict '!'; says 'change to releases.json was not checked'

printf '[rules]\nchange-effect-unknown = "error"\n' > swarm-plan.toml
run check --new; exits 1
run diff HEAD --fail-on error; exits 1
