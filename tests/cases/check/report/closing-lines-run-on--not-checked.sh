# With an unread input and other items, "Not checked" is a list. Otherwise it is one sentence.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > ship.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
    networks: [proxy]
networks:
  proxy: {external: true}
END
run check; says 'Not checked: your swarm.s external networks \(use --live\) and the variable TAG \(--env-file\)\.'

echo 'docker stack deploy -c gone.yml blog' >> ship.sh
run check; lacks 'Could not read'
says 'Not checked: - a stack file that was not found \(deployed by ship\.sh:2\) - your swarm.s .* - the variable TAG'
run check --format markdown; once '- a stack file that was not found'
