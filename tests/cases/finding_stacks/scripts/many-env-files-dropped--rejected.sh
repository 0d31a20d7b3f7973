# A script deploys one of 20 customers by name. Docker rejects the last one, and `check` finds that.
. "$LIB/lib.sh"
put deploy.sh <<'END'
#!/bin/bash
set -a
. "customers/$1.env"
set +a
docker stack deploy -c stack.yml "$1"
END
put stack.yml <<'END'
services:
  site:
    image: example/site:${TAG}
    deploy:
      replicas: ${REPLICAS}
END
for at in $(seq 10 29); do printf 'TAG=1.4\nREPLICAS=2\n' | put "customers/shop$at.env"; done
printf 'TAG=1.4\nREPLICAS=two\n' > customers/shop29.env
commit
run check
exits 1; says 'REPLICAS'
