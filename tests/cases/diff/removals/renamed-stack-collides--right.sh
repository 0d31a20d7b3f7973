# Nothing collides if the new stack goes to another swarm, or has another port.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: ["4100:80"]
END
put deploy.sh <<'END'
docker --context north stack deploy -c stack.yml shop
END
commit
sed -i 's/north/south/; s/ shop$/ store/' deploy.sh
run diff HEAD; exits 0; says "will be created"; lacks port-held
sed -i 's/south/north/' deploy.sh; sed -i 's/4100/4200/' stack.yml
run diff HEAD; exits 0; says "will be created"; lacks port-held
