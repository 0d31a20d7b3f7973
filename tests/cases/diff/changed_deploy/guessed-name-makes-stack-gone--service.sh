# The name of the stack is a guess from the directory, so no command removes a service by it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit
echo 'services: {web: {image: "example/web:1.4", deploy: {mode: global}}}' | put stack.yml
run diff --git main; says 'docker service rm "..STACK:.."_web'; says 'set STACK to'; lacks 'rm shop_web'
run diff --git main -c stack.yml shop; says 'docker service rm shop_web'
