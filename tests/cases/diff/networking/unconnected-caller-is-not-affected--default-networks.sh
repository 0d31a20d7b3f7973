# Each stack has its own default network, unless both declare the same one.
. "$LIB/lib.sh"
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c jobs.yml jobs\n' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", environment: {CACHE_HOST: cache}}
  cache: {image: "memcached:1.6.30"}
END
put jobs.yml <<'END'
services:
  reports: {image: "example/reports:2.0", environment: {CACHE_HOST: shop_cache}}
END
commit
run check; says no-common-network
sed -i 's/1.6.30/1.6.31/' stack.yml
sed -i 's/:2.0/:2.1/' jobs.yml
run diff HEAD; says 'affects[^~]*api'; lacks 'affects[^~]*reports'

echo 'networks: {default: {name: shop_default, external: true}}' >> jobs.yml
commit
run check; lacks no-common-network
sed -i 's/1.6.31/1.6.32/' stack.yml
run diff HEAD; says 'affects[^~]*reports'
