# The inputs that the files never have take one line, and `--show all` says how to check them.
. "$LIB/lib.sh"
stack() {
    put stack.yml <<END
services:
  web: {image: "example/web:$1", networks: [public], secrets: [token]}
networks: {public: {external: true}}
secrets: {token: {external: true}}
END
}
stack 1.0
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
stack 1.1
run diff HEAD; says 'Not checked: external network public; external secret token \(--show all\)'
[ "$(wc -l <<< "$out")" -le 6 ] || fail "the report is too long"
run diff HEAD --show all; says 'external network public use --live'
