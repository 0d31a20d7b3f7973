# In one stack, a variable has one value, so its port is published twice. Two variables, or two protocols, are no conflict.
. "$LIB/lib.sh"
echo 'set -a; . ./.env; docker stack deploy -c stack.yml shop' > deploy.sh
echo .env > .gitignore
two_services() {
    printf 'services:\n  web: {image: example/web:1.0, ports: ["%s"]}\n  api: {image: example/api:1.0, ports: ["%s"]}\n' "$1" "$2" > stack.yml
    run check --format json
}

two_services '${PORT}:80' '${PORT}:8080'; holds '"port-conflict" in [it["rule"] for it in findings]'
two_services '${PORT}:80' '${API_PORT}:8080'; holds 'not errors + warnings'
two_services '${PORT}:80' '${PORT}:8080/udp'; holds 'not errors + warnings'
