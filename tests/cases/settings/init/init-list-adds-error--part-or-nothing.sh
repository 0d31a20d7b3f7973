# Uncommenting the list confirms neither the example nor a file that only works together with another.
. "$LIB/lib.sh"
uncomment() {
    rm -f swarm-plan.toml
    run init "$@"; exits 0
    sed -i -E '/^# (discover =|(# )?\[\[stacks)/,/^$/s/^# //' "${1:-.}/swarm-plan.toml"
}
git init -q
uncomment; attempt check; lacks 'there is no file'

rm swarm-plan.toml
printf 'services:\n  web: {image: "example/web:1.4", networks: [edge], deploy: {mode: global}}\n' | put ops/web-stack.yml
printf 'services:\n  gate: {image: "example/gate:1", deploy: {mode: global}}\nnetworks: {edge: {}}\n' | put ops/core-stack.yml
run check; exits 0
uncomment; run check; exits 0
grep -q '^name = "core"' swarm-plan.toml || fail "the complete stack is not listed"
uncomment ops; run check; exits 0
