# Compose needs no `.env`, and nothing in the repository names one.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
put deploy.sh <<'END'
docker compose -p shop -f stack.yml config | sed '/^name:/d' | docker stack deploy -c - shop
END
run diff main; exits 0; says 'shop|no changes'; lacks 'deploy-input-missing'
