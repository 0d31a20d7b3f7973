# A variable under `pids` stays a string, unless another program replaces it before Docker parses the file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      resources:
        limits:
          pids: ${PIDS}
END
commit
run check; exits 1; says 'does not convert a variable'
echo 'envsubst < stack.yml | docker stack deploy -c - shop' > deploy.sh
run check; exits 0; verdict not ✗
