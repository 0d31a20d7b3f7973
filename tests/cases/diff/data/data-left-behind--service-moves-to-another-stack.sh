# The volume's name starts with that of the stack, so the database is empty in its new stack.
. "$LIB/lib.sh"
database='  db: {image: "postgres:17.2", volumes: ["data:/var/lib/postgresql/data"], deploy: {placement: {constraints: [node.hostname == a]}}}'
printf 'services:\n  web: {image: "nginx:1.27"}\n%s\nvolumes: {data: {}}\n' "$database" | put shop.yml
printf 'services:\n  cache: {image: "memcached:1.6"}\n' | put base.yml
printf 'docker stack deploy -c %s.yml %s\n' base base shop shop | put deploy.sh
commit
before=$(cat shop.yml)
printf 'services:\n  cache: {image: "memcached:1.6"}\n%s\nvolumes: {data: {}}\n' "$database" | put base.yml

# A second database is no move.
run diff --git HEAD base
lacks 'without its data'

grep -v 'db:\|^volumes' <<< "$before" > shop.yml
for command in 'diff --git HEAD' 'diff --git HEAD base' 'check --changed base.yml'; do
    run $command
    says 'if .?shop_db.? has moved here, it will start without its data, unless you have copied it from .?shop_data.? to .?base_data'
done

sed -i 's/{data: {}}/{data: {name: shop_data}}/' base.yml
run diff --git HEAD base
lacks 'without its data'
sed -i 's/hostname == a/hostname == b/' base.yml
run diff --git HEAD base
says 'will start on another node without its data'
