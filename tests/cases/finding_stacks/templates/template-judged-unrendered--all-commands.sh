# However a template is recognized, its placeholders are unknown, and `diff` shows the edit next to them.
. "$LIB/lib.sh"
try() (
    cd "$(mktemp -d -p .)"
    put "$1" <<'END'
services:
  {{ app }}_web:
    image: {{ registry }}/web:1.4
    hostname: "web-{{.Task.Slot}}"
    environment:
      SITE: "{{ sites["main"] | default('a: b') }}"
      {{ prefix }}_MODE: live
    networks: ["{{ network }}"]
    ports: ["{{ port }}:80"]
    deploy:
      replicas: {{ count }}
      update_config: {order: start-first}
networks:
  {{ network }}:
    driver: overlay
END
    [ -z "${2:-}" ] || printf -- '- %b\n- docker_stack: {name: shop, compose: [/srv/stack.yml]}\n' "$2" | put roles/shop/tasks/main.yml
    commit
    run check --format json; holds 'not errors and not any("{{" in it["message"] or "${" in it["message"] for it in warnings)'
    run check; says 'Not checked:.*placeholders'
    run plan; exits 0
    run config; exits 0
    sed -i 's/web:1.4/web:1.5/' "$1"
    run diff HEAD; exits 0; says '1\.5'; lacks 'refuse|reject'
    sed -i 's/Task.Slot/Tasc.Slot/' "$1"
    run check --format json; holds '[it["rule"] for it in errors] == ["invalid-template"]'
)
try stack.yml
try stack.yml.jinja2
try roles/shop/templates/web.yml.j2 'template: src=web.yml.j2 dest=/srv/stack.yml'
try roles/shop/templates/stack.yml.j2 'template: {src: "{{ item }}", dest: "/srv/{{ item | basename | splitext | first }}"}\n  with_fileglob: ../templates/*.j2'
