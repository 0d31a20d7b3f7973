# Docker 27 keeps only the last of two `environment` sections. It does not join them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
version: "3.9"
services:
  web:
    image: example/web:1.4
    environment: {COLOR: red}
    environment: {MODE: fast}
END
run specs -c stack.yml -s shop --docker 27; exits 0
says 'MODE=fast'; lacks 'COLOR=red'
