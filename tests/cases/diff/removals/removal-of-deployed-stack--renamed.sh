# The volumes of a stack have its name, so the renamed stack starts empty.
. "$LIB/lib.sh"
printf 'services:\n  db:\n    image: example/db:1.4\n    volumes: ["data:/data"]\nvolumes: {data: {}}\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i s/shop/store/ deploy.sh; git add -A
hook deploy.sh; says 'shop_data.*store_data'; lacks '✓'
run diff HEAD; says 'shop_data.*store_data'
