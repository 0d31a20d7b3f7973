# Docker makes a restart policy of `restart`, so the key has an effect, which is shown once.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
echo '    restart: on-failure' >> stack.yml
run diff HEAD; says 'restart: on-failure'; lacks 'no effect|restart_policy'
echo '    deploy: {restart_policy: {condition: none}}' >> stack.yml
run diff HEAD; says 'on-failure \(no effect'
