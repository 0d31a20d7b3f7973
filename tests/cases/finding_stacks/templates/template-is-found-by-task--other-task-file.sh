# One file of a role renders the template, and another deploys it with a command. No word of its path suggests a stack.
. "$LIB/lib.sh"
put roles/shop/tasks/files.yml <<'END'
- template:
    src: services.tpl
    dest: /opt/shop/shop.yml
- template:
    src: site.j2
    dest: /opt/shop/site.yml
END
put roles/shop/tasks/main.yml <<'END'
- import_tasks: files.yml
- command: docker stack deploy -c /opt/shop/shop.yml shop
END
put roles/shop/templates/services.tpl <<'END'
services:
  web:
    image: example/web:{{ version }}
    networks: [nowhere]
END
echo 'title: {{ title }}' > roles/shop/templates/site.j2
commit
run check; says 'services\.tpl:4'; says nowhere; lacks 'site\.j2'
sed -i 's/networks: .*/environment: {LEVEL: warn}/' roles/shop/templates/services.tpl
commit
sed -i s/warn/debug/ roles/shop/templates/services.tpl
run diff HEAD; exits 0; says 'web will restart'
hook roles/shop/templates/services.tpl; exits 0; says shop
