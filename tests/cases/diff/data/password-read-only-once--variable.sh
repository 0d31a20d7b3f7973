# A new user has no effect on an existing database, but it has on a new volume.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: mariadb:11.4
    environment: {MARIADB_USER: shop, MARIADB_RANDOM_ROOT_PASSWORD: "1"}
    volumes: ["old:/var/lib/mysql"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {old: {}}
END
commit
sed -i 's/USER: shop/USER: till/' stack.yml
run diff --git HEAD; says 'first start'
sed -i 's/old/new/' stack.yml
run diff --git HEAD; lacks 'first start'
