# The env file is not committed. The scripts next to the deploy are not env files, each with a deploy of its own.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: ["LEVEL=${LEVEL}"]
END
echo 'LEVEL=debug' | put scripts/build.sh
echo 'LEVEL=trace' | put scripts/logs.sh
put scripts/deploy.sh <<'END'
ENV_FILE=${ENV_FILE:-.env}
set -a
. "$ENV_FILE"
docker stack deploy -c stack.yml shop
END
commit
sed -i s/web:1.4/web:1.5/ stack.yml
run diff HEAD; says '1 service will restart'; lacks 'build|logs'
