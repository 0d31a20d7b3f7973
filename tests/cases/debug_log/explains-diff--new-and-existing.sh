# The log names the base, says why each finding is new or not, and names the finding that gives the status.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'YAML'
services:
  db:
    image: postgres:16
    ports: ["5432:5432"]
  cache:
    image: redis:7.4
YAML
commit
printf '    ports: ["6379:6379"]\n    environment: [COLOR=turquoise]\n' >> stack.yml

SWARM_PLAN_LOG=debug run diff HEAD
says "the base is commit $(git rev-parse HEAD | cut -c 1-8)"
says 'stack stack.yml: its files or its deploy command have changed'
says 'database-port-published at stack.yml:4 is not new, because the base has it too'
says 'database-without-password at stack.yml:7 is new, because the base does not have it'
says 'database-without-password at stack.yml:7 gives the status !'
says 'Service cache has the outcome Restart'
says 'database-without-password in shop is a risk, counts as new, and lets the command pass'
says 'the verdict is !'
out=$(cat "$HOME/stderr"); lacks turquoise
