# The entrypoint starts another script, which copies each release into the volume.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put Dockerfile <<'END'
FROM node:26
COPY . /release
COPY . /app
COPY start.sh sync.sh /
ENTRYPOINT ["/start.sh"]
CMD ["node", "/app/main.js"]
END
printf '#!/bin/sh\n/sync.sh\nexec "$@"\n' > start.sh
printf '#!/bin/sh\ncp -a /release/. /app/\n' > sync.sh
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
