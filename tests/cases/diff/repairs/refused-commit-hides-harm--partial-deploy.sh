# The manager rejects `web`, and Docker updates services in random order, so `db` might run either version.
. "$LIB/hooks.sh"
shop_with_database
printf '  web:\n    image: example/web:1.4\n    deploy: {resources: {limits: {memory: 64M}}}\n' >> stack.yml
commit
sed -i 's/15.8/16.4 # swarm-plan: ignore[image-major-jump: 16] migrated/; s/64M/1M/' stack.yml
commit
sed -i 's/ #.*//; s/1M/64M/' stack.yml
run diff HEAD; exits 0; verdict '!'; says 'partway.*PostgreSQL 16'
sed -i s/16.4/15.8/ stack.yml
run diff HEAD; exits 0; verdict '!'; says 'if it did, PostgreSQL 15'
sed -i s/15.8/17.2/ stack.yml
run diff HEAD; exits 1; lacks partway
