# With `--new`, `diff` passes for stacks that failed before. That does not excuse a new failure in another.
. "$LIB/lib.sh"
printf 'docker stack deploy -c %s.yml %s\n' shop shop blog blog wiki wiki > deploy.sh
echo 'nodes: {m1: {role: manager, memory: 2GiB}}' > nodes.yml
echo 'services: {web: {image: "example/web:1.4", prots: []}}' > shop.yml
put wiki.yml <<'END'
services:
  web: {image: "example/wiki:1.4"}
  search: {image: "example/search:2.0", deploy: {placement: {constraints: [node.labels.disk == ssd]}}}
END
printf 'services: {web: {image: "example/blog:1.4", configs: [site]}}\nconfigs: {site: {file: site.conf}}\n' > blog.yml
echo one > site.conf
commit
sed -i s/1.4/1.5/ shop.yml wiki.yml; git add -A
run diff HEAD --changed; exits 1
hook wiki.yml; exits 0; says '^!.*will still fail'
run diff HEAD --changed --new; exits 0
run diff --git HEAD --changed --new shop.yml wiki.yml; exits 0; says wiki
echo two > site.conf
run diff HEAD --changed --new; exits 1
git checkout -q site.conf; sed -i 's/wiki:1.5"/&, deploy: {resources: {reservations: {memory: 8G}}}/' wiki.yml
run diff HEAD --changed --new; exits 1
