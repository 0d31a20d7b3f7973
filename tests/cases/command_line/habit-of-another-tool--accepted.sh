# Words from other tools work, and a selected rule is listed at any level.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:latest"}}' > stack.yml
run version; exits 0; says '^swarm-plan [0-9]'
run check -f stack.yml --json; holds 'report["stacks"][0]["files"] == ["stack.yml"]'
run check --output-format=json stack.yml; holds 'not errors'
run plan -f stack.yml; exits 0
attempt ls; exits 2; lacks lsp
attempt stacks; exits 2; says 'check -v'; lacks specs
attempt nodes ls; exits 2; lacks 'check -v'
attempt format; exits 2; lacks ports
attempt plan -o plan.html; exits 2; says '> FILE'; lacks 'as a value'
attempt check --watch; exits 2; lacks detach
attempt check --dry-run; exits 2; lacks 'as a value'
run check stack.yml --statistics --no-color; exits 0; says '1 image-latest-tag'
run check stack.yml --select image-latest-tag; exits 0; says 'stack\.yml:1.*image-latest-tag'
