# Two scripts deploy one stack, whose service restarts once. Two environments each have their own.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: ["LEVEL=${LEVEL}"]
END
echo 'LEVEL=debug docker stack deploy -c stack.yml shop' > build.sh
echo 'LEVEL=info docker stack deploy -c stack.yml shop' > ship.sh
commit
sed -i s/web:1.4/web:1.5/ stack.yml
run diff HEAD; says '1 service will restart'

git mv build.sh staging.sh; git mv ship.sh production.sh; commit
sed -i s/web:1.5/web:1.6/ stack.yml
run diff HEAD; says '2 services will restart'
