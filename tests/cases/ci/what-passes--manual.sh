# The table "What a pass means" in docs/output.md has the real verdicts, and its strict settings close the gaps.
. "$LIB/lib.sh"
manual="$LIB/../../../docs/output.md"
put stack.yml <<'END'
volumes: {data: {}}
secrets: {db: {external: true}}
services:
  db:
    image: postgres:16
    secrets: [db]
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    volumes: ["data:/var/lib/postgresql/data"]
  web:
    image: example/web:${TAG}
END
put deploy.sh <<'END'
export TAG=$(pick-version versions.json)
docker stack deploy -c stack.yml shop
END
put versions.json <<< '{"web": "1"}'
put nodes.yml <<< 'nodes: {m1: manager}'
commit
sed -n '/^fail-on/,/^change-effect-unknown/p' "$manual" > "$HOME/strict.toml"

gives() { run "${@:2}"; verdict "$1"; if [ "$1" = ✗ ]; then exits 1; else exits 0; fi; }

# row TEXT: the four commands give the verdicts in the row with this text.
row() {
    read -r check hook diff plan < <(grep "^| .*$1" "$manual" | head -n 1 | cut -d '|' -f 3- | tr -d '|`')
    gives "$check" check
    gives "$hook" check --new --changed
    gives "$diff" diff main
    gives "$plan" plan
}

# Also tests the strict gate, and then undoes the edit.
new_problem() {
    row "$1"
    cp "$HOME/strict.toml" swarm-plan.toml
    gives ✗ check --new --changed
    gives ✗ diff main --fail-on warning
    rm swarm-plan.toml
    git checkout -q .
}

add() { echo "    $1" >> stack.yml; }
add 'networks: [front]'; new_problem 'Docker rejects'
add 'deploy: {placement: {constraints: [node.labels.disk == ssd]}}'; new_problem 'no node'
add 'environment: {DB_PASSWORD: Kx9-vTq27LmW}'; new_problem 'hard-coded password'
add "environment: {DB_PASSWORD: '\${DB_PASSWORD}'}"; new_problem 'through a variable'
add 'privileged: true'; new_problem 'Swarm ignores'
git show HEAD:stack.yml | sed s/:16/:17/ > stack.yml; new_problem 'PostgreSQL upgrade'
put versions.json <<< '{"web": "2"}'; new_problem 'unknown effect'
add 'init: true'; row 'with downtime'
add 'environment: {DB_PASSWORD: Kx9-vTq27LmW}'; commit; add 'user: app'; row 'already committed'
