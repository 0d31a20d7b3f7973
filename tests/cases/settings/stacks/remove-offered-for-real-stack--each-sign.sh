# Beside another stack, `remove` is offered only if the path or a rejection speaks against the guess, and no deploy code
# names the file.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role == worker]}}}}' | put stack.yml
commit
PASSWORD='environment: {ADMIN_PASSWORD: Hn4xRq81vTzw}'
REJECTED='networks: [bakend]'

# check_with FILE KEY
check_with() {
    echo "services: {api: {image: 'example/api:1.0', $2, deploy: {placement: {constraints: [node.role == worker]}}}}" | put "$1"
    run check
    rm "$1"
    says "$1"
}
for file in api.dev.yml api-test.yml api-copy.yml dev/api.yml; do
    check_with $file "$PASSWORD"; says "swarm-plan remove $file"
done
for file in api.yml local-ai.yml db-backup.yml speed-test/api.yml; do
    check_with $file "$PASSWORD"; lacks 'swarm-plan remove'
done
for file in api-stack.yml swarm/api.yml stacks/api.yml; do
    check_with $file "$REJECTED"; lacks 'swarm-plan remove'
done

printf 'stacks:\n  - {name: api, file: apps/api.yml}\n' | put group_vars/all.yml
check_with apps/api.yml "$REJECTED"; lacks 'swarm-plan remove'
# A comment, a document and the path of a namesake say nothing about this file.
echo 'limit: 2' | put apps/api.yml
echo '# tools/api.yml is unused' | put notes.sh
echo 'See tools/api.yml.' | put README.md
check_with tools/api.yml "$REJECTED"; says 'swarm-plan remove tools/api\.yml'
