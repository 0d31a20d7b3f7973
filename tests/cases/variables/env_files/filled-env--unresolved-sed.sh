# A step with an unknown target leaves one warning, whose advice works. Other mistakes stay errors.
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
sed -i "s|STORE_PATH|$1|" "$2"
END
run check --format json; holds 'not errors and len(warnings) == 1'
run check; says 'sed. in setup.sh might fill'; says 'placeholders. in swarm-plan.toml'
echo 'placeholders = ["STORE_PATH"]' > swarm-plan.toml
run check --format json; checked stack.yml; holds 'not errors + warnings'
rm swarm-plan.toml
echo '      - logs:/logs' >> stack.yml
run check --format json; holds 'any(it["rule"] == "undefined-volume" for it in errors)'
sed -i '$d; s|:/cache|:cache|' stack.yml
run check --format json; holds 'any(it["rule"] == "mount-target-relative" for it in errors)'
