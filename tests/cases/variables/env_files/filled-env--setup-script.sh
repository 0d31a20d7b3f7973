# A function of a setup script fills in the file that the deploy loads. An edit of such a value gets no tick.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes:
      - ${STORE}/uploads:/uploads
      - ${STORE}/cache:/cache
END
put deploy.sh <<'END'
set -a
. ./.env
docker stack deploy -c stack.yml shop
END
echo 'STORE=STORE_PATH' > .env
put scripts/setup.sh <<'END'
prepare() {
    local env_file="$CHECKOUT/.env"
    sed -i \
        -e "s#=STORE_PATH#=$1#g" \
        "$env_file"
}
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
commit
echo 'STORE=STORE_PATH/new' > .env
run diff HEAD; verdict not ✓; says STORE
echo 'STORE=STOER_PATH' > .env
run check --format json; holds 'any(it["rule"] == "undefined-volume" for it in errors)'
