# A key of the inventory is not understood, so `diff` is certain of neither a failure nor a success.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager, marks: {db: "true"}}}' > nodes.yml
echo 'services: {web: {image: "example/web:1"}}' > stack.yml
commit
sed -i s/web:1/web:2/ stack.yml
run diff HEAD; exits 0; verdict '?'; says 'not understood'
sed -i 's/}}/, deploy: {placement: {constraints: [node.labels.db == true]}}}}/' stack.yml
run diff HEAD; exits 0; verdict '!'; says 'not understood'
