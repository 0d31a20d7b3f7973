# A variable can reach the stack through an env file. Only the stack that uses it changes.
. "$LIB/lib.sh"
put deploy.sh <<'END'
set -a; . ./images.env
docker stack deploy -c shop.yml shop
docker stack deploy -c blog.yml blog
END
put images.env <<'END'
IMAGE=example/web:$TAG
END
put shop.yml <<'END'
services: {web: {image: "${IMAGE}"}}
END
put blog.yml <<< "services: {pages: {image: 'example/pages:2'}}"
commit
TAG=1.5 run diff HEAD --was TAG=1.4; says 'web:1\.4 → 1\.5'; says '1 service will restart'
