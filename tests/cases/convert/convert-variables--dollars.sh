# Docker reads each value as Compose did.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    command: [sh, -c, 'echo $1 $(date) $$HOME']
    environment:
      KEY: ${KEY:?set-it-first}
      HOST: $KEY-a
      PRICE: ${PRICE:-5$$}
      FORMAT: "{{.Name}}"
END
echo KEY=north > .env
converts 0; says 'swarm-plan convert -- docker stack deploy'
has '${KEY:?set it first}'
export KEY=south
sends web "box['Args'][2] == 'echo \$1 \$(date) \$HOME' and env == {'KEY': 'south', 'HOST': 'south-a', 'PRICE': '5\$', 'FORMAT': '{{\"{{\"}}.Name}}'}"
