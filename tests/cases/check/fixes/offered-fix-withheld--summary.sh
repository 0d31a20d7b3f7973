# The fix in the anchor is withheld. The summary does not offer the command that has just been run.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-deploy: &deploy
  restart_policy:
    max_attempts: 3
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: "${DB_PASSWORD:?}"}
    volumes: [data:/var/lib/postgresql/data]
    deploy: *deploy
  cache:
    image: redis:7.4
    volumes: [cache:/data]
    deploy: *deploy
  worker:
    image: example/worker:1.0
    deploy: *deploy
  web:
    image: example/web:1.0
    ports: ["8080:80"]
    deploy:
      restart_policy:
        max_attempts: 5
volumes:
  data: {}
  cache: {}
END
commit
run check --fix --unsafe-fixes; says 'fixed [0-9]'
lacks 'more with .--fix --unsafe-fixes'
run check --fix; lacks 'more with'
run check; says restart-max-attempts; lacks '--fix'
for options in "" "--fix" "--fix --unsafe-fixes"; do
    read -ra words <<< "$options"
    run check --format json "${words[@]}"; holds 'warnings and not any(it["fix"] for it in warnings)'
done
