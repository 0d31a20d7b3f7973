# `remove` says what is still found and which deploy is no longer checked. It excludes nothing but what it is given.
. "$LIB/lib.sh"
for file in stack.yml 'trial/[a]-stack.yml' trial/a-stack.yml; do
    echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role == worker]}}}}' | put "$file"
done
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
commit
run add -c stack.yml shop
run remove shop; says 'still find stack.yml, because deploy.sh:1 deploys it'
attempt remove shop; exits 2; says '`swarm-plan remove stack.yml`'
attempt remove trial; exits 2; says '`swarm-plan remove trial/`'
attempt remove absent.yml; exits 2; says absent.yml
attempt remove deploy.sh; exits 2; says 'not a stack file'

run remove 'trial/[a]-stack.yml'
run check --format json; checked stack.yml trial/a-stack.yml; holds 'len(report["stacks"]) == 2'
run remove trial/; says '"trial/\*\*"'
run remove trial/a-stack.yml; says 'already excludes'
run remove stack.yml; says 'deploy of shop in deploy.sh:1 is no longer checked'
