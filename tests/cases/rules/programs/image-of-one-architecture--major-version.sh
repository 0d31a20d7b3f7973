# `arm64v8/postgres` is the official image.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: arm64v8/postgres:15.8
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data: {}
END
commit
sed -i 's/15.8/16.4/' stack.yml
run diff HEAD; says 'image-major-jump'
