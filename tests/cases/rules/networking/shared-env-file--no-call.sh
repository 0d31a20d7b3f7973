# An env file that several services read does not say which of them calls an address.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", env_file: shop.env, networks: [front]}
  api: {image: "example/api:1.4", env_file: ./shop.env, networks: [front, back]}
  db: {image: "example/db:1.4", networks: [back]}
networks: {front: {}, back: {}}
END
echo DB_HOST=db > shop.env
run check; lacks no-common-network
sed -i 's|env_file: ./shop.env, ||' stack.yml
run check; says no-common-network
