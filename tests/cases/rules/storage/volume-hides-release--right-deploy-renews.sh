# The deploy script empties or fills the volume for each release.
. "$LIB/lib.sh"
printf 'FROM node:26\nCOPY . /app\nCMD ["node", "/app/main.js"]\n' > Dockerfile
put stack.yml <<END
services:
  api:
    image: registry.example.org/api:1.4
    build: .
    volumes: ["state:/app"]
volumes:
  state: {}
END
for step in 'docker stack rm shop; sleep 20; docker volume rm shop_state' \
    'docker run --rm -v shop_state:/out registry.example.org/api:1.4 cp -a /app/. /out'; do
    printf '%s\n' "$step" 'docker stack deploy -c stack.yml shop' > deploy.sh
    run check --format json
    checked stack.yml
    lacks volume-hides-release
done

# A backup, and a command for another volume, leave the release as it is.
for step in 'docker volume rm shop_cache' 'docker run --rm -v shop_state:/in:ro -v "$PWD/out:/out" debian:13 cp -a /in /out'; do
    printf '%s\n' "$step" 'docker stack deploy -c stack.yml shop' > deploy.sh
    run check
    says volume-hides-release
done
