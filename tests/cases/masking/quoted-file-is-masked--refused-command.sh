# The excerpt of a deploy script hides a token, whether or not the repository has an inventory.
. "$LIB/lib.sh"

token=ghp_$(printf 'Xq7Lm2Vw9RtK%.0s' 1 2 3)
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo "docker stack deploy -c stack.yml shop $token" > deploy.sh
commit

run check
says 'second stack name'; lacks 'Xq7Lm2Vw9'

echo 'nodes: {m1: {role: manager}}' > nodes.yml
run check
says 'second stack name'; lacks 'Xq7Lm2Vw9'
