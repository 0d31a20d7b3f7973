# The commit removes a stack file, and leaves the command that deploys it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
echo 'services: {blog: {image: "example/blog:1.0"}}' > blog.yml
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog.yml blog\n' > deploy.sh
commit
git rm -q blog.yml
hook; exits 1; says 'blog\.yml`, which is missing --> deploy\.sh:2'; lacks '✓'
