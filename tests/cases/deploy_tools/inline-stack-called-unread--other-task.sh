# The stack is written in a playbook and has no placeholder; only another task has one. The report does not say that the file
# could not be read, and does not ask for a rendered file, because there is none.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: managers
  tasks:
    - name: Create the folders
      ansible.builtin.file: {path: "/opt/shop/{{ item }}", state: directory}
      loop: [media, exports]
    - name: Deploy the shop
      community.docker.docker_stack:
        name: shop
        compose:
          - version: "3.8"
            services:
              web:
                image: example/web:1.4
                deploy: {replicas: 2}
END
commit
run check; exits 0
lacks '(could not read:?|placeholders in) site\.yml|rendered file'
says 'no errors or warnings in site.yml'
