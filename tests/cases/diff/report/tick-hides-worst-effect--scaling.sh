# The row of a service that restarts also shows that it is scaled.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", deploy: {replicas: 6}}
  api: {image: "example/api:1.4", deploy: {replicas: 3}}
END
commit
sed -i 's/1.4/1.5/; s/6/2/' stack.yml
run diff HEAD; verdict ✓; says 'web will scale from 6 to 2, and will restart.*replicas: 6 → 2'
