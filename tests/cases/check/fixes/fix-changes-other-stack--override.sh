# Only `trial` is rejected. Its fix must not remove the health check of `shop`, which shares the base file.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
docker stack deploy -c stack.yml -c trial.yml trial
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    healthcheck:
      test: [CMD, /app/alive]
END
put trial.yml <<'END'
services:
  web:
    healthcheck:
      disable: true
END
commit
run specs -c stack.yml -s shop --show-secrets; exits 0; before=$stdout
run check; says healthcheck-misread
run check --fix
run specs -c stack.yml -s shop --show-secrets; exits 0
[ "$stdout" = "$before" ] || fail '--fix changed what a working stack deploys'
