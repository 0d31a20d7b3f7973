# The name of the project becomes that of the stack, and nothing is lost.
. "$LIB/convert.sh"
put compose.yml <<'END'
version: "2.4"
name: store
services:
  web:
    image: example/web:1.0
    init: true
    environment: {PREFIX: "${COMPOSE_PROJECT_NAME}_web"}
END
converts 0; says 'docker stack deploy -c stack.yml store'; says '3 automatic changes'
sends web "box['Init'] and env == {'PREFIX': 'store_web'}"
