# Each file gets a config of its own, a script stays executable, and comments stay. The file has no final line break.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'nodes: {alder: {role: manager}, birch: {}}' | put nodes.yml
echo 'color = blue' | put web/site.ini
echo 'color = red' | put api/site.ini
printf '#!/bin/sh\nexec serve\n' > start
chmod +x start
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", volumes: ["./api/site.ini:/etc/site.ini:ro"]}
  admin:
    image: example/web:1.4
    volumes:
    - /etc/localtime:/etc/localtime:ro
    - "./web/site.ini:/etc/site.ini:ro"
  web:
    image: example/web:1.4
    volumes:
      # The theme
      - ./web/site.ini:/etc/site.ini:ro
      - type: bind
        source: ./start  # Runs first
        target: /start
        read_only: true
END
truncate -s -1 stack.yml
commit
run check --fix; git diff --quiet || fail "the fix counts as safe"
run check --fix --unsafe-fixes; says 'fixed 4 problems'; says 'new name after each edit'; lacks relative-bind-mount
[ "$(grep -cE 'The theme|Runs first|localtime|mode: 0555' stack.yml)" = 4 ] || fail "$(cat stack.yml)"
run config
[ "$(grep -c ' file: ' <<< "$out")" = 3 ] || fail "there is not one config for each file"
says 'api: configs: - source: site_ini target'; says 'site_ini: file: [^ ]*api/site.ini'
says 'admin: configs: - source: site_ini-2 '; says 'site_ini-2: file: [^ ]*web/site.ini'
