# The exit code is 1, so the verdict has a cross and the reason.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.27", ports: ["80:80"]}}' | put blog.yml
echo 'services: {web: {image: "nginx:1.27", replica: 2}}' | put wiki.yml
printf 'docker stack deploy -c %s.yml %s\n' blog blog wiki wiki > deploy.sh
run plan; exits 1; says 'blog_.*✗ Docker will reject wiki'
run ports; exits 1; says '✗ Docker will reject wiki'
run ports --format markdown; says '^### ❌ Docker will reject wiki'
