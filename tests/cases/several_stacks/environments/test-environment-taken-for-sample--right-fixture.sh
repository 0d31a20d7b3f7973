# The deploy in a fixture does not turn the other fixtures into stacks.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' | tee stack.yml | put tests/first/stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put tests/first/deploy.yml <<'END'
- hosts: test
  tasks:
    - shell: docker stack deploy -c stack.yml test
END
echo 'services: {web: {imaeg: "example/web:1.0"}}' | put tests/second/stack.yml
mkdir test && cp tests/second/stack.yml test/
run check; exits 0
verdict ✓
