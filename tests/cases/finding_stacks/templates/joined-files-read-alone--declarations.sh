# A fix never adds a section that another part has, and a common file keeps what only other stacks use.
. "$LIB/joined.sh"
echo '    networks: [back]' >> stack.yml
run check --format json; holds 'len(errors) == 1 and errors[0].get("fix")'
echo 'networks: {front: {external: true}}' >> common.yml
run check --format json; holds 'len(errors) == 1 and not errors[0].get("fix")'

sed -i '$d' stack.yml
run check -v; says 'no service uses the network `front`'
{ cat stack.yml; echo '    networks: [front]'; } > blog.yml
echo 'docker stack deploy -c <(cat common.yml blog.yml) blog' >> deploy.sh
run check -v; verdict ✓; lacks 'no service uses'
