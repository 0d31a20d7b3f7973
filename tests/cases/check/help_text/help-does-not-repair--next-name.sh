# The hook and `diff` suggest the same name.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo "{services: {web: {image: 'example/web:1.0', configs: [site]}}, configs: {site: {file: site.txt, name: site_v1}}}" > stack.yml
echo one > site.txt; commit; echo two > site.txt
run check --new; says 'name: site_v2'
run diff HEAD; says 'name: site_v2'
