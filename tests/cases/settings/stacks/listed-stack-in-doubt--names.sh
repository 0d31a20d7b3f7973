# A command that was not followed lowers the errors of a listed stack only if it can have that stack's name.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role = manager]}}}}' | put stack.yml
commit
run add -c stack.yml shop
for name in forum '"forum-$STAGE"'; do
    echo "docker stack deploy -c /tmp/ready.yml $name" | put deploy.sh
    run check; exits 1; says invalid-constraint
done
echo 'docker stack deploy -c /tmp/ready.yml "$STACK"' | put deploy.sh
run check; exits 0; says invalid-constraint
run add -c stack.yml --deployed-with docker shop
run check; exits 1; says invalid-constraint
