# A node of `--add` is in no file, so a warning about it points at none.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
run plan --add 2cpu4GiB,manager; says '2 managers tolerate no failure'; says 'even-manager-count'; lacks '(nodes|stack).yml:1'
