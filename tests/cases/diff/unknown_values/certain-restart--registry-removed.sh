# The image differs for every value of its variables.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: ${HUB}/web:${TAG}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's|.{HUB}/||' stack.yml
run diff HEAD; says 'web will restart'
