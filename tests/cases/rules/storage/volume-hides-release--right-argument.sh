# The entrypoint gives its arguments to the server, so the volume covers only settings.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put Dockerfile <<'END'
FROM debian:13
COPY server start.sh /usr/local/bin/
COPY settings.yml /app/
ENTRYPOINT ["start.sh"]
CMD ["/app/settings.yml"]
END
printf '#!/bin/sh\nexec server --config "$@"\n' > start.sh
put stack.yml <<END
services:
  api:
    image: registry.example.org/api:1.4
    build: .
    volumes: ["state:/app"]
volumes:
  state: {}
END
run check --format json
checked stack.yml
lacks volume-hides-release
