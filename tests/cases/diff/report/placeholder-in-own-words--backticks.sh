# A service {{ cmd }} doesn't replace Docker's word CMD in a finding.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
printf 'services:\n  "{{ cmd }}":\n    image: example/web:1.4\n' > stack.yml.j2; commit
echo '    healthcheck: {test: [curl, -f, x]}' >> stack.yml.j2
run diff HEAD -v; says '`CMD`'
