# Docker rejects both stacks, and they only fit on the node one at a time. Once --fix has repaired them, its report has
# the shortage that the next check finds.
. "$LIB/lib.sh"
printf 'docker stack deploy -c %s.yml %s\n' shop shop blog blog > deploy.sh
echo 'nodes: {m1: {role: manager, cpus: 2, memory: 4GiB}}' > nodes.yml
for name in shop blog; do
    put "$name.yml" <<'END_OF_STACK'
services:
  web:
    image: example/web:1.4
    enviroment: {LEVEL: info}
    deploy:
      resources: {reservations: {memory: 3G}}
END_OF_STACK
done
commit

run check --fix --unsafe-fixes
exits 1
says 'fixed 2 problems in 2 files'
says 'stay pending.*blog.yml'
lacks 'enviroment'
run check
exits 1
says 'stay pending.*blog.yml'

# The same holds among the changed stacks.
git checkout --quiet .
echo '# edited' | tee -a shop.yml >> blog.yml
run check --fix --unsafe-fixes --changed
exits 1
says 'stay pending.*blog.yml'

# With --new, old mistakes stay, and new ones are repaired.
git checkout --quiet .
echo '# edited' | tee -a shop.yml >> blog.yml
run check --fix --unsafe-fixes --new
says 'fixed nothing'
sed -i.bak 's/enviroment/environment/; s/3G/1G/' shop.yml blog.yml
rm ./*.bak
commit
sed -i.bak 's/environment/enviroment/; s/1G/3G/' shop.yml blog.yml
rm ./*.bak
run check --fix --unsafe-fixes --new
exits 1
says 'fixed 2 problems in 2 files'
says 'stay pending.*blog.yml'
