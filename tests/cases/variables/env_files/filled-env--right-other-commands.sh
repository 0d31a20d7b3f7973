# These commands replace other text, edit another file, only print, or come too late.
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
put setup.sh <<'END'
sed -i "s|OTHER_PATH|$1|" .env "$2"
sed -i "s|STORE_PATH|$1|" "$ROOT/nginx.conf" blog/.env
sed "s|STORE_PATH|$1|" .env
# sed -i "s|STORE_PATH|$1|" .env
envsubst < "$1" > "$2"
END
echo 'sed -i "s|STORE_PATH|$1|" .env' >> deploy.sh
run check --format json; holds 'any(it["rule"] == "undefined-volume" for it in errors)'
