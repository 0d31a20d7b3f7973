# The other stack files are searched for the network that a stack lacks. That does not make them its inputs.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", networks: [absent]}}' > stack.yml
echo 'services: {blog: {image: "example/blog:1.0"}}' > blog.yml
printf 'python3 assemble.py stack.yml > out.yml; docker stack deploy --detach=false -c out.yml shop\ndocker stack deploy -c blog.yml blog\n' > deploy.sh
commit
sed -i s/1.0/1.1/ blog.yml
git add -A
hook blog.yml; exits 0; says 'no new problems in blog'; lacks 'stack\.yml|shop'
run check --changed blog.yml; exits 0
run diff --git HEAD --changed; exits 0
