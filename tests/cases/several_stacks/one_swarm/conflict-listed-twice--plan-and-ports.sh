# Each stack sees the conflict from its own side, but it is one problem. A second port is another.
. "$LIB/lib.sh"
for name in blog wiki; do
    echo 'services: {web: {image: "nginx:1.27", ports: ["80:80"], deploy: {replicas: 1}}}' | put $name.yml
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
done
run plan; exits 1; lacks 'more problem'; once 'error: port 80/tcp'; says 'blog_web 1 .*✗ its port is taken wiki_web 1 .*✗ its port'
run plan --format json; holds 'len(errors) == 1 and len(report["summary"]["causes"]) == 1'
run plan wiki; exits 1; says 'also published by `blog_web`'
run ports; exits 1; verdict ✗; says 'also published'; lacks 'also published.*also published'

sed -i 's/"80:80"/"80:80", "443:443"/' blog.yml wiki.yml
run plan --format json; holds 'len(errors) == 2'
