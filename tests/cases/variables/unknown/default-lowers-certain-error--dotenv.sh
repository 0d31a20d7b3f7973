# A value from `.env` is only assumed too. Fixes must not write it in place of the variable.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo TAG=1.4 > .env
put stack.yml <<'END'
services:
  web:
    image: registry.example.com/Example/web:${TAG:-latest}
END
commit
run check --format json
holds 'any(it["rule"] == "image-reference-invalid" for it in errors)'
run check --fix --unsafe-fixes
grep -q 'TAG:-latest' stack.yml || fail 'the variable is lost'
