# A baseline and the hook accept a capability or a path of the host in any notation, but no other one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", cap_add: [SYS_MODULE], volumes: ["/etc:/host"]}}' > stack.yml
commit
run check --format json; says dangerous-capability; says sensitive-host-mount; echo "$stdout" > "$HOME/base.json"
write() {
    printf 'services:\n  %s:\n    image: example/web:1.5\n    cap_add:\n      - %s\n    volumes:\n      - {type: bind, source: %s, target: /host}\n' "$@" > stack.yml
}
both() {
    run check --baseline "$HOME/base.json" --fail-on info; exits "$1"
    run check --new --fail-on info --ignore orphaned-service; exits "$1"
}
write web SYS_MODULE /etc; both 0
write site SYS_MODULE /etc; both 0
write web ALL /etc; both 1
write web SYS_MODULE /root; both 1
