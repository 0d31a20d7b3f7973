# The inputs that the files never have take one line, which names only those that the change adds.
# `--show all` says how to check them.
. "$LIB/lib.sh"
stack() {
    put stack.yml <<END
services:
  web: {image: "example/web:$1", networks: [public], secrets: [token]}
networks: {public: {external: true}}
secrets: {token: {external: true}}
END
}
echo 'services: {web: {image: example/web:1.0}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
stack 1.0
run diff HEAD; says 'The deploy now needs the network public and the secret token'
commit
stack 1.1
run diff HEAD; says restart; lacks 'token|needs|not checked'
[ "$(wc -l <<< "$out")" -le 6 ] || fail "the report is too long"
run diff HEAD --show all; says 'external network public use --live'
