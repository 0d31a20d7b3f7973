# Rows, findings and plans name the variable of a template's expression, and leave out its default.
. "$LIB/lib.sh"
put roles/shop/tasks/main.yml <<'END'
- template: {src: stack.yml.j2, dest: /opt/shop/stack.yml}
- command: docker stack deploy -c /opt/shop/stack.yml shop
END
put roles/shop/templates/stack.yml.j2 <<'END'
services:
  web:
    image: example/web:{{ web.tag | default('hunter2') }}
    ports: ["{{ web.port }}:80"]
    deploy:
      placement: {constraints: ["node.hostname == {{ web.host }}"]}
  db:
    image: postgres:16
    volumes: ["{{ data.root | default('/hunter2') }}/db:/var/lib/postgresql/data"]
    networks: [back]
networks:
  back: {external: true, name: "{{ net.old }}"}
END
commit
sed -i 's|/db:|/db2:|; s/net.old/net.new/' roles/shop/templates/stack.yml.j2
run diff HEAD
says 'keep `\{\{ data.root \}\}/db`'
says 'needs the network \{\{ net.new \}\}'
lacks 'data_root|net_old|net_new'
run diff HEAD -v; says 'If \{\{ web.tag \}\} has changed'
# The list of assumed values has no defaults either.
for format in human markdown json html; do
    run diff HEAD -v --format "$format"
    says '(deployed values of|earlier-values)[^{]*\{\{ data.root \}\}'; lacks 'web.tag [^}]*default'
done
run plan; says 'depends on \{\{ web.host \}\}'; lacks 'web_host'
run ports; says 'depend on \{\{ web.port \}\}'
