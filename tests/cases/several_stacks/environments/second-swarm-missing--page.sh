# One page has all swarms, and the text has its hints once.
. "$LIB/lib.sh"
for name in blog wiki; do
    echo 'services: {web: {image: "nginx:1.27", deploy: {replicas: 2}}}' | put $name.yml
    echo "docker --context $name stack deploy -c $name.yml $name" >> deploy.sh
done
run plan --format html; exits 0; says '"blog_web"'; says '"wiki_web"'; says '<title>Plan: 2 swarms'; lacks '<html.*<html|shows one swarm'
run plan; says 'the same for blog and wiki.*nodes are not known'; once 'nodes are not known'
