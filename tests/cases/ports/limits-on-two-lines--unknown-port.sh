# The firewall and an unknown port share one "Not checked" sentence.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: 'nginx:1.27', ports: ['443:443', '${PORT}:80']}
END
echo 'PORT=$(pick-port) docker stack deploy -c stack.yml shop' > deploy.sh
commit
for format in human markdown; do
    run ports --format "$format"; once 'Not checked:'; says 'Not checked: your firewall, [^;]*; .*port'
done
