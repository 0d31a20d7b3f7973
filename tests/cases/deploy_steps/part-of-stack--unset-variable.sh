# `config --only` names the unset variable that makes a value invalid.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  web:
    image: nginx:${TAG}
  mail:
    image: nginx:1.28
    environment: {RELAY: "${SMTP_HOST}"}
YAML
run config -c stack.yml --only web; exits 1; says 'no value is known for TAG'; lacks 'SMTP_HOST'
[ -z "$stdout" ] || fail "a part of the stack was printed"
TAG=1.28 run config -c stack.yml --only web; exits 0
