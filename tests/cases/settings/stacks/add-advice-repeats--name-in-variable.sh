# The report asks for `add` to account for a command whose stack name is a variable. After `add`, it must not ask again.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      replicas: 2
END
put deploy.sh <<'END'
#!/bin/sh
./render > /tmp/ready.yml
docker stack deploy -c /tmp/ready.yml "$STACK"
END
commit
run add -c stack.yml shop
exits 0
run check
verdict ✓
lacks 'swarm-plan add -c FILE NAME'
