# The manual's tables can be appended to what `init` writes, and mixing the two forms of a list gets advice.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' | tee stack.yml > blog.yml
add_blog() { printf '[[stacks]]\nname = "blog"\nfiles = ["blog.yml"]\n[rules]\nimage-latest-tag = "off"\n' >> swarm-plan.toml; }
run init
sed -i -E 's/^# (\[|[a-z-]+ =)/\1/' swarm-plan.toml
add_blog; run check; exits 0; says '2 stacks'

echo 'stacks = [{ name = "shop", files = ["stack.yml"] }]' > swarm-plan.toml
add_blog; attempt check; exits 2; says 'write each entry as'
