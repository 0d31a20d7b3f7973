# The clients of a renumbered port have to follow it. That is in the row, and is no warning.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: ["8080:80"]
    healthcheck: {test: [CMD, /app/health], interval: 5s}
    deploy: {replicas: 2}
END
commit
sed -i 's/8080:80/9090:80/' stack.yml
run diff HEAD --fail-on warning; exits 0; verdict ✓
says 'clients of port 8080 will have to use 9090'; lacks 'without downtime'
