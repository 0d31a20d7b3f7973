# The steps build images, create what Compose created, and pass values that a shell cannot read from `.env`.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    build: .
    user: ${UID}
    environment: {LINES: "${TEXT}"}
    volumes: ["./uploads:/uploads", "/cache"]
    networks: [edge]
networks:
  edge: {external: true}
END
printf 'UID=1234\nTEXT="one\ntwo $1"\n' > .env
converts 1; says 'an anonymous volume'; lacks 1234
says 'compose build.*mkdir -p uploads.*network create --driver overlay --attachable edge.*compose down.*stack deploy'
run convert -- printenv UID TEXT; exits 0; says '^1234 one two \$1'
run convert -- false; exits 1
