# Swarm removes seven tasks at once, so nothing answers while it replaces the last one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    deploy: {replicas: 8}
END
commit
sed -i 's/web:1.0/web:1.1/; s/replicas: 8/replicas: 1/' stack.yml
run diff HEAD
says 'scale from 8 to 1, and will restart with downtime'
