# The nodes of `init` count once the user changes or confirms them.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:1.4"}}' > stack.yml
commit
run init; exits 0
echo 'services: {web: {image: "example.org/web:1.4", deploy: {placement: {constraints: [node.labels.edge == true]}}}}' > stack.yml
run check; exits 0
run plan --show nodes; exits 0; says 'assumes 2 nodes'; says 'confirm those in nodes.yml'
run nodes check; exits 0; says 'assumed'
cp nodes.yml "$HOME/written.yml"
sed -i 's/manager-1/alder/' nodes.yml
run check; exits 1
sed 1d "$HOME/written.yml" > nodes.yml
run check; exits 1
