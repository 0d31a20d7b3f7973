# Almost no random order fits, but the one with the pinned services first does.
. "$LIB/placement.sh"
echo nodes: > nodes.yml; echo services: > stack.yml
for n in $(seq 12); do
    printf '  a%s: {role: manager, memory: 8GiB}\n  b%s: {memory: 8GiB}\n' "$n" "$n" >> nodes.yml
    { service "api$n" 5G; service "search$n" 5G "node.hostname == a$n"; } >> stack.yml
done
only_warns

service web 5G >> stack.yml
run check; exits 1; says 'sampled orders'
run plan; exits 1; says 'sampled orders'
