# Creating a missing secret, and removing one that the stack no longer uses, both work.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    secrets: [token]
secrets:
  token: {external: true}
END
put deploy.sh <<'END'
docker secret inspect token || docker secret create token /etc/shop/token
docker stack deploy -c stack.yml shop
docker secret rm former_token || true
END
run check; verdict ✓

# recreate FIRST NAME: checks a script that runs a command, and then recreates a secret.
recreate() {
    printf '%s\n' "$1" "docker secret rm $2" "docker secret create $2 /etc/shop/token" 'sleep 30' \
        'docker stack deploy -c stack.yml shop' > deploy.sh
    run check
}
recreate 'docker stack rm shop' token; verdict ✓
recreate 'docker service rm shop_web' token; verdict ✓
recreate 'docker service update --secret-rm token shop_web' token; verdict ✓
recreate 'docker stack rm blog' token; says 'cannot replace secret'
recreate 'docker service rm shop_worker' token; says 'cannot replace secret'

sed -i 's/external: true/&, name: "token_${STAMP}"/' stack.yml
recreate 'export STAMP=$(date +%s)' 'token_$STAMP'; verdict ✓
