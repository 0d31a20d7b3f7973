# A missing image mentions `build`. A help that removes a key says if Compose also runs the file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web: {build: .}
  cache: {image: redis:7.4.2}
END
run check; says 'image-missing'; says 'Swarm ignores `build`'

put stack.yml <<'END'
services:
  web: {image: example/web:1.4, privileged: true}
END
run check; says 'key-ignored'; lacks 'Compose also runs'
echo 'docker compose -f stack.yml up -d' > local.sh
run check; says 'Compose also runs this file'
