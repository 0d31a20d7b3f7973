# An edit that only a variable makes has the effect that the specs show for the same key.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

# stack LINE: writes a stack with this line under `deploy`.
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n    deploy:\n      %s\n' "$1" | put stack.yml; }

while IFS='|' read -r line old new; do
    stack "${line/VALUE/$old}"
    commit
    stack "${line/VALUE/$new}"
    run diff HEAD; says 'web will be updated without a restart'
    stack "${line/VALUE/\$\{CHOICE:-$old\}}"
    run diff HEAD; says 'web might be updated without a restart if `CHOICE` is set'
    verdict '✓ 1 service might be updated'
done <<'END'
labels: {team: "VALUE"}|shop|blog
update_config: {delay: "VALUE"}|10s|20s
rollback_config: {delay: "VALUE"}|10s|20s
END

stack 'endpoint_mode: vip'
commit
stack 'endpoint_mode: dnsrr'
run diff HEAD; says 'web will restart'
stack 'endpoint_mode: ${CHOICE:-vip}'
run diff HEAD; says 'web might restart'
