# Stacks that an argument or a loop chooses share a swarm, and so can conflict.
. "$LIB/lib.sh"
for name in wiki photos; do
    echo "services: {$name: {image: 'example/$name:1.4', ports: ['8080:80']}}" | put stacks/$name/stack.yml
done
together() {
    run check --format json; holds 'not errors and any("8080" in it["message"] for it in warnings)'
    run plan --format json; exits 0; holds 'not report.get("other_swarms")'
}
echo 'docker stack deploy -c "stacks/$1/stack.yml" "$1"' > deploy.sh; together
echo 'case $1 in wiki|photos) docker stack deploy -c "stacks/$1/stack.yml" "$1";; esac' > deploy.sh; together
rm deploy.sh
put site.yml <<'END'
- hosts: manager
  tasks:
    - docker_stack: {name: "{{ item }}", compose: ["stacks/{{ item }}/stack.yml"]}
      loop: "{{ stacks }}"
END
together
