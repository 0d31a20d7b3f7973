# `--show-secrets` also works next to an option of another tool.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", networks: ["$API_TOKEN"]}}' > stack.yml
export API_TOKEN=made-up-Kx9vTq27
run check -f stack.yml --json; lacks "$API_TOKEN"
run check -f stack.yml --json --show-secrets; says "$API_TOKEN"
