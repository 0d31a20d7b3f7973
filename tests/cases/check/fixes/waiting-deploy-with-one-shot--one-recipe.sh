# The fix and `convert` both make a job of a migration, which `--detach=false` can wait for.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  migrate:
    image: example.org/api:1.0
    command: [python, manage.py, migrate]
END
cp stack.yml compose.yml
echo 'docker stack deploy --with-registry-auth --detach=false -c stack.yml shop' | put deploy.sh
run check --fix --unsafe-fixes
run check --format json; holds 'not errors and not warnings'
run convert --output converted.yml
for file in stack.yml converted.yml; do grep -q 'mode: replicated-job' $file || fail "$file has no job"; done
