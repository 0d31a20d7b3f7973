# `exclude` has no effect on an inventory. `remove` refuses, and writes no setting.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {placement: {constraints: [node.labels.tier == edge]}}\n' | put stack.yml
printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
commit
run check; exits 1; says constraint-unsatisfiable
attempt remove nodes.yml
exits 2; says inventory
[ ! -e swarm-plan.toml ] || fail "the settings were written"
