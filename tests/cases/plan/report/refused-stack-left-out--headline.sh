# The exit code is 1, so the headline has a cross and the reason.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.27", ports: ["80:80"]}}' | put blog.yml
echo 'services: {web: {image: "nginx:1.27", replica: 2}}' | put wiki.yml
printf 'docker stack deploy -c %s.yml %s\n' blog blog wiki wiki > deploy.sh
run plan; exits 1; says '^✗ blog: the plan leaves out wiki, which Docker will reject'
run ports; exits 1; says '^✗ blog: .*Docker will reject'
run ports --format markdown; says '⛔ .*Docker will reject'
