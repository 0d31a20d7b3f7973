# The help asks for a filter in the deploy, so the finding must say where that is.
. "$LIB/lib.sh"
echo "services: {web: {image: 'nginx:1.27', ports: ['80:80']}}" > compose.yml
put scripts/release.sh <<'END'
#!/bin/sh
docker compose -f compose.yml config | docker stack deploy -c - shop
END
commit
run check; says 'compose-output-refused'; says 'The deploy command is at scripts/release.sh:2'
