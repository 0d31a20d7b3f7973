# "Not checked" is one sentence, also with an unread input and other items.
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
run check; says 'Not checked: your swarm.s external networks \(use --live\) and 1 more input \(use -v\)\.'

echo 'docker stack deploy -c gone.yml blog' >> ship.sh
run check; lacks 'Could not read'
says 'Not checked: a stack file that was not found \(deployed by ship\.sh:2\), your swarm.s .* and 1 more input \(use -v\)\.'
run check --format markdown; once 'Not checked: a stack file that was not found'
run check -v; says 'external network proxy'; says 'variable TAG'
