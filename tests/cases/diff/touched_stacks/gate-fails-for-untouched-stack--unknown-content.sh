# An untouched stack whose deploy stops goes to the last line, also if one of its configs cannot be compared.
. "$LIB/lib.sh"
cat > stack.yml <<'YAML'
services: {web: {image: "example/web:1.0", configs: [local, site]}}
configs: {local: {file: local.conf}, site: {file: site.conf}}
YAML
echo local.conf > .gitignore
echo 'services: {blog: {image: "example/blog:1.0"}}' > blog.yml
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog.yml blog\n' > deploy.sh
commit
sed -i s/1.0/1.1/ blog.yml
run diff --git HEAD; exits 1; says 'blog will restart'; verdict '✗ Docker rejects the unchanged stack shop'
