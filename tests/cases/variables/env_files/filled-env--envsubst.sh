# `envsubst` replaces the variable, which Docker would pass on as text.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put web.env <<'END'
SITE=https://${HOST}/shop
END
run check --show info; says env-file-literal
put setup.sh <<'END'
envsubst < web.env > web.tmp
mv web.tmp web.env
END
run check --show info; verdict ✓; lacks env-file-literal
