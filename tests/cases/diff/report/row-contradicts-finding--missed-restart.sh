# One command restarts the service with each commit, and another one does not. They don't share the row that says "will
# restart", because a warning says of the second that it will not.
. "$LIB/lib.sh"
echo 'LEVEL=info TAG=$(git rev-parse --short HEAD) docker stack deploy -c stack.yml shop' > ship.sh
echo 'LEVEL=debug TAG=stable docker stack deploy -c stack.yml shop' > build.sh
echo 'worker_processes 1;' > nginx.conf
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    environment: {RELEASE: "${TAG}", LEVEL: "${LEVEL}"}
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro"]
  api:
    image: example/api:1.4
END
commit
sed -i s/1.4/1.5/ stack.yml
echo 'worker_processes 2;' > nginx.conf
run diff HEAD; says 'web will restart'; says 'will not restart'; says 'stack.yml, deployed by ship.sh'
