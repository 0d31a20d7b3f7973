# Each stack has its own script, and `plan` puts both on one swarm. A commit gives one the port of the other. That does
# not move it to another swarm, so the hook names the port, and `diff` names the stack that has it.
. "$LIB/lib.sh"
port=8080
for name in wiki board; do
    printf 'services:\n  %s:\n    image: example/%s:1.4\n    ports: ["%s:80"]\n' $name $name $port | put $name/stack.yml
    port=8081
    echo "docker stack deploy -c stack.yml $name" | put $name/deploy.sh
done
commit
run plan; exits 0; says 'board 1 any.*wiki 1 any'; verdict '✓ 2 stacks'
sed -i s/8081/8080/ board/stack.yml; git add -A
hook board/stack.yml; says 8080
run diff --git HEAD; says wiki
