# Words from other tools work, and a selected rule is listed at any level.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:latest"}}' > stack.yml
run version; exits 0; says '^swarm-plan [0-9]'
run check -f stack.yml --json; holds 'report["stacks"][0]["files"] == ["stack.yml"]'
run check --output-format=json stack.yml; holds 'not errors'
run plan -f stack.yml; exits 0
run ls; exits 2; lacks lsp
run format; exits 2; lacks ports
run check stack.yml --select image-latest-tag; exits 0; says 'stack\.yml:1.*image-latest-tag'
