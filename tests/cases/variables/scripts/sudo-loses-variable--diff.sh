# A version that never reaches Docker is not an upgrade.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: postgres:${VERSION:-16}
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data: {}
END
echo VERSION=16 > live.env
echo 'set -a; . ./live.env; sudo docker stack deploy -c stack.yml shop' > deploy.sh
commit
echo VERSION=17 > live.env
run diff --git HEAD; exits 0; lacks image-major-jump
sed -i 's/sudo/sudo --preserve-env=VERSION/' deploy.sh
run diff --git HEAD; exits 1; says image-major-jump
