# Production gets the shared file through Compose. The repair of `trial` must not remove its health check.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker stack deploy -c base.yml -c trial.yml trial
docker compose -f live/stack.yml config | sed '/^name:/d' | docker stack deploy -c - shop
END
echo 'services: {web: {healthcheck: {disable: true}}}' > trial.yml
fix_with() {
    echo "$1" | put live/stack.yml
    put base.yml <<'END'
services:
  web:
    image: example/web:1.0
    healthcheck:
      test: [CMD, /app/alive]
      interval: 5s
  mail:
    image: example/mail:1.0
END
    run check --fix
}
for stack in 'services: {web: {extends: {file: ../base.yml, service: web}}}' 'include: [../base.yml]'; do
    fix_with "$stack"; says 'might change the stack .shop'
    grep -q alive base.yml || fail "the health check of production is gone with $stack"
done

fix_with 'services: {mail: {extends: {file: ../base.yml, service: mail}}}'; says 'fixed 1 problem'
