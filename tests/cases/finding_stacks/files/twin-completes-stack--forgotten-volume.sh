# A stack with its own images is a second version of the Compose file beside it. Without them, it is an override.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    volumes: ["data:/data"]\nvolumes:\n  data:\n' > docker-compose.yml
put docker-stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["data:/data"]
    deploy: {mode: global}
END
commit
run check; exits 1; says 'error: volume .data.'
sed -i /image/d docker-stack.yml
run check; exits 0; says docker-stack.yml
