# Unlike a stack in a playbook, a template has a rendered file that can be checked.
. "$LIB/lib.sh"
put deploy.yml <<'END'
- hosts: leader
  tasks:
    - ansible.builtin.template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - community.docker.docker_stack: {name: wiki, compose: [/srv/stack.yml]}
END
put stack.yml.j2 <<'END'
services:
  wiki:
    image: example/wiki:{{ tag }}
END
commit
run plan; says 'stack\.yml\.j2 \(.*check the rendered file with -c'
