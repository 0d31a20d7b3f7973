# A service is renamed together with the address in its caller. With `--prune`, the old name goes away while old tasks still call it.
# Without that option, the old service keeps running, and answers them.
. "$LIB/lib.sh"
put deploy.sh <<< 'docker stack deploy --prune -c stack.yml shop'
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {API_URL: "http://api:8000"}
    ports: ["80:8080"]
    healthcheck: {test: [CMD, /bin/ready], interval: 3s}
    deploy: {replicas: 2, update_config: {order: start-first}}
  api:
    image: example/server:1.4
END
commit
sed -i 's/api/backend/' stack.yml
run diff HEAD; exits 0; verdict ✓; says 'old tasks of web call the old name api'
git checkout -q stack.yml
sed -i 's/ --prune//' deploy.sh; commit
sed -i 's/api/backend/' stack.yml
run diff HEAD; says 'web will restart without downtime'
