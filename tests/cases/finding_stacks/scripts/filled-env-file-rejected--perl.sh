# `perl -pi` replaces the placeholder before the deploy, so Swarm never sees it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
put web.env <<'END'
REGION={{REGION}}
END
put deploy.sh <<'END'
perl -pi -e "s/\{\{REGION\}\}/$REGION/" web.env
docker stack deploy -c stack.yml shop
END
run check
exits 0
verdict ✓
lacks invalid-template
