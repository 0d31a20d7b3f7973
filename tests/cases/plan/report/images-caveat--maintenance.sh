# The steps of a maintenance have no caveat about images.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo 'nodes: {m1: {role: manager}, w1: {}}' > nodes.yml
run plan -c stack.yml shop --maintenance; says 'availability drain'; lacks 'images' 
