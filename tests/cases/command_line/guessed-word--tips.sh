# A word of another tool gets a tip that fits its meaning, and the tips work.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
while IFS='|' read -r guess tip; do
    read -ra words <<< "$guess"
    attempt "${words[@]}"; exits 2; says "$tip"; lacks 'similar argument'
done <<'GUESSES'
check --staged|--new
check --since=main|--new=main
check --severity error|--fail-on
check --min-severity error|--fail-on
check --max-warnings 0|--fail-on
check --disable key-ignored|--ignore
check --fix --dry-run|--diff
check --stdin-filename stack.yml|check -`
check --exit-zero|exit code 1
check --add-noqa|--baseline
diff --staged|diff HEAD
diff --since main|diff main
diff --stat|first line
diff --name-only|--format json
diff --dry-run|omit this option
plan --replicas web=3|--scale
plan --nodes 3|--add 2x4cpu8GiB
config --services|swarm-plan plan
config --images|grep image:
rules --search secret|rules secret
help key-ignored|rules key-ignored
graph|--format html
server|'lsp'
GUESSES
run plan --add 2x4cpu8GiB --show capacity; exits 0; says '_web'
run config; says 'image: example/web'
echo 'nodes: {m1: manager}' > 3
run plan --nodes 3; exits 0; says m1
