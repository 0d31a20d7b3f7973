# A stack that discovery finds only later invalidates saved changes only if it has changed.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put web/stack.yml
echo 'services: {blog: {image: "example/blog:1.4"}}' | put blog/stack.yml
commit
sed -i s/1.4/1.5/ web/stack.yml
echo 'exclude = ["blog/**"]' > swarm-plan.toml
run diff HEAD --output "$HOME/saved.json"
rm swarm-plan.toml
run diff HEAD --check "$HOME/saved.json"; exits 0
sed -i s/1.4/1.5/ blog/stack.yml
run diff HEAD --check "$HOME/saved.json"; exits 1; says 'other stacks'
