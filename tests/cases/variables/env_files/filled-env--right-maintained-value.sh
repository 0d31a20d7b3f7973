# A script that raises a version leaves a real value in the file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
END
put deploy.sh <<'END'
set -a
. ./.env
docker stack deploy -c stack.yml shop
END
put bump.sh <<'END'
sed -i "s/^TAG=.*/TAG=$1/" .env
END
echo TAG=1.4 > .env
commit
echo TAG=1.5 > .env
run diff HEAD; says '1.4 → 1.5'
