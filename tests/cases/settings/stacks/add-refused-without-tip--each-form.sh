# Each usual mistake in the arguments of `add` gets a tip, and lists nothing.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put base.yml
echo 'services: {web: {deploy: {replicas: 2}}}' | put prod.yml
echo 'nodes: {m1: {role: manager}}' | put hosts.yml
printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\n' | put pod.yml
echo '# Shop' | put README.md
commit
attempt add docker stack deploy -c base.yml shop; exits 2; says '`swarm-plan add -c base.yml shop`'
attempt add -c base.yml prod.yml shop; exits 2; says '`-c prod.yml`'
attempt add -c base.yml prod.yml; exits 2; says '`-c prod.yml`'
attempt add -c BASE_FILE -c prod.yml shop; exits 2; says 'replace BASE_FILE'
for file in hosts.yml pod.yml README.md; do
    attempt add -c $file shop; exits 2; says "$file is not a stack file"
done
[ ! -e swarm-plan.toml ] || fail "something was listed"

# A template is a stack file, even if it happens to be YAML of another shape.
{ echo '{# Generated #}'; cat base.yml; } | put stack.yml.j2
run add -c stack.yml.j2 shop; says 'Added to'
