# The page names the data that a task leaves behind, but not the directory of the checkout.
. "$LIB/lib.sh"
echo 'services: {db: {image: "postgres:16", volumes: ["./data:/var/lib/postgresql/data"]}}' > stack.yml
echo 'nodes: {m1: {role: manager}, w1: {}}' > nodes.yml
run plan --format html
says '"left_behind": ."./data"'
lacks "$PWD"
