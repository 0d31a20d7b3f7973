# A condition inside one value leaves the rest of the template readable.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: managers
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - command: docker stack deploy -c /srv/stack.yml shop
END
put stack.yml.j2 <<'END'
services:
  web:
    image: example/web:{{ release }}
    deploy:
      replicas: {% if is_large %}6{% else %}1{% endif %}
END
commit
run check --format json; holds 'report["stacks"] and not errors + warnings'
sed -i s/image:/imgae:/ stack.yml.j2
run check; exits 1; says imgae
