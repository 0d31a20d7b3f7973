# A project renames its stack and its image. The new stack gets an empty volume.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["state:/var/lib/jobs"]
volumes:
  state:
END
commit
sed -i 's/shop/market/' deploy.sh
sed -i 's,example/web,example/market,' stack.yml
run diff HEAD; says 'without its data.*shop_state.*market_state'
