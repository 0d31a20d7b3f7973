# A developer mounts source code in order to edit it.
. "$LIB/lib.sh"
put stack.dev.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./app:/app"]
    deploy: {replicas: 1}
END
echo 'print(1)' | put app/main.py
echo 'docker stack deploy -c stack.dev.yml shop' > deploy.sh
commit
echo 'print(2)' > app/main.py
run diff HEAD; says '^✓'
