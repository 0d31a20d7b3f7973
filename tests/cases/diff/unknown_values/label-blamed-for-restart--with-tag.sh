# The label of a service restarts no task, whatever its variable is.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels: ["owner=sales"]
END
commit
sed -i 's/web:1.4/web:${TAG}/; s/sales/${TEAM}/' stack.yml
run diff HEAD; says 'depending on the value of `TAG` ~'
