# A key that is valid one level up stays where it is if it resembles a key there. A second mistake keeps its own error.
. "$LIB/lib.sh"
web='services:\n  web:\n    image: example/web:1.4\n'
printf '%b' "$web    healthcheck:\n      command: [CMD, /ready]\n" > stack.yml
run check stack.yml; exits 1; says 'did you mean .test'; lacks indent
printf '%b' "$web    deploy:\n      restart: always\n" > stack.yml
run check stack.yml; exits 1; says 'did you mean .restart_policy'; lacks indent

printf '%b' "$web    networks: [back, edge]\n  networks:\n    back:\n" > stack.yml
run check stack.yml --format json
holds 'sorted(it["rule"] for it in errors) == ["undefined-network", "unknown-key"]'
says 'network .edge. is not declared'
