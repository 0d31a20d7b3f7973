# `--select` and `--ignore` accept the groups that `rules` prints.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  db:
    image: postgres:16
    ports: ["5432:5432"]
    environment: {POSTGRES_PASSWORD: kT9xw2Lq7ZpR4vNb}
YAML
run check --select secrets --format short; says 'secret-in-environment'; lacks 'database-port-published'
run check --ignore secrets --format short; lacks 'secret-in-environment'; says 'database-port-published'
attempt check --select secrts; exits 2; says 'did you mean .secrets.'
run check --ignore compose; lacks 'always an error'
run check --ignore compose-only-key; says 'always an error'
