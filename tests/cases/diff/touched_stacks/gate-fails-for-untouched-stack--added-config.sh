# The change adds the file of one config, whose old content is therefore unknown. That touches the stack.
. "$LIB/lib.sh"
cat > stack.yml <<'YAML'
services: {web: {image: "example/web:1.0", configs: [local, site]}}
configs: {local: {file: local.conf}, site: {file: site.conf}}
YAML
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
run diff --git HEAD; exits 1; says 'unchanged stack'
echo one > local.conf
git add -A
run diff --git HEAD; exits 1; says 'site.conf. does not exist'; lacks 'unchanged stack'
run diff --git HEAD --changed; exits 1; lacks 'unchanged stack'
