# Three commands skip the env file. That is one finding at the variable, which names the commands.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      DB_HOST: ${DB_HOST}
END
put .gitignore <<'END'
.env
END
put .env.example <<'END'
DB_HOST=db.example.org
END
put deploy.sh <<'END'
#!/bin/sh
set -a
. ./.env
set +a
docker stack deploy --with-registry-auth -c stack.yml shop
END
put update.sh <<'END'
#!/bin/sh
docker stack deploy --with-registry-auth -c stack.yml shop
END
put restart.sh <<'END'
#!/bin/sh
docker stack deploy --with-registry-auth -c stack.yml shop
END
put release.sh <<'END'
#!/bin/sh
docker stack deploy --with-registry-auth -c stack.yml shop
END
commit
run check --format json
holds 'sum("DB_HOST" in it["message"] for it in errors + warnings) == 1'
