# The missing file of a config is added one directory too high.
. "$LIB/lib.sh"

echo 'docker stack deploy -c stacks/stack.yml shop' > deploy.sh
put stacks/stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", configs: [site]}
configs:
  site: {file: ./conf/site.ini}
YAML
commit

put conf/site.ini <<< 'workers = 2'
git add -A
run check --changed conf/site.ini
says 'write `\.\./conf/site\.ini`'
