# The new side is the files on disk, so the commands are printed.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment: {CACHE_URL: "redis://cache:6379"}
  cache:
    image: redis:7.4.1
END
commit; git tag v1
sed -i 's/api:1.4/api:1.5/; s/7.4.1/7.4.2/' stack.yml
commit; git tag v2
run diff v1 --show steps; exits 0; says 'stack deploy'; lacks 'git switch'
