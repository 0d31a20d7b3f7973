# Docker takes an env file literally, so it gets a plain copy that only its owner can read.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    env_file: [web.env, {path: raw.env, format: raw}]
    environment: {WINS: service}
END
put web.env <<'END'
QUOTED="a b" # why
export EXPORTED=1
COLON: 2
SINGLE='$x'
LOCAL=${COLON}3
URL=http://${SITE}/${COLON}
WINS=${SITE}
LINES="one
two"
END
echo 'RAW="kept"' > raw.env
converts 0; says 'stack\.files/web\.env with mode 600'
[ "$(stat -c %a stack.files/web.env)" = 600 ] || fail 'others can read the copy'
export SITE=north
sends web "env == {'QUOTED': 'a b', 'EXPORTED': '1', 'COLON': '2', 'SINGLE': '\$x', 'LOCAL': '23', 'URL': 'http://north/2', 'WINS': 'service', 'LINES': 'one\ntwo', 'RAW': '\"kept\"'}"
