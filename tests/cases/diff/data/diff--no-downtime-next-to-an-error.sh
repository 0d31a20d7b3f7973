# Two tasks of a database cannot share its files, so the simulated course of its update does not hold.
. "$LIB/lib.sh"
put nodes.yml <<< 'nodes: {a: {role: manager}}'
put old.yml <<'END'
services:
  db:
    image: postgres:17.1
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {update_config: {order: start-first}}
volumes: {data: {}}
END
sed s/17.1/17.2/ old.yml > new.yml
run diff -s shop old.yml new.yml -n nodes.yml
exits 1
lacks 'no downtime'
says 'db will restart and fail'
