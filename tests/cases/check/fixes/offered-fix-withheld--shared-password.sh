# Two stacks use one file with a password. `--fix` withholds the fix, so no report offers it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml live' | put deploy-live.sh
echo 'docker stack deploy -c stack.yml trial' | put deploy-trial.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: Gd5-wMn38VcY
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
END
commit
run check; exits 1; says secret-in-environment; lacks '--fix'
run check --format json; holds 'errors and not any(it["fix"] for it in errors)'
run check --fix --unsafe-fixes; says 'fixed nothing.*would get the secret'
