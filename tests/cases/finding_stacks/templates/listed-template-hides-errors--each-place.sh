# In a template, only a constraint outside all conditions and placeholders is certain to reach Docker.
. "$LIB/lib.sh"
put stack.yml.j2 <<'END'
x-pinned: &pinned
  placement: {constraints: [node.labels.anchor = yes]}
services:
{# {% if unfinished %} #}
  web:
    image: example/web:1.4
    deploy:
      placement:
        constraints:
          - node.labels.before = yes
{% if is_public %}
{% for zone in zones %}
          - node.labels.loop = yes
{% endfor %}
          - node.labels.branch = yes
{% endif %}
          - node.labels.after = yes
          - "node.role {{ operator }} manager"
          - __ZONE__
{% if has_worker %}
  worker:
    image: example/worker:1.4
    deploy: *pinned
{% endif %}
END
commit
run add -c stack.yml.j2 shop
run check --format json
holds '[it["range"]["start"]["line"] for it in errors + warnings if it["rule"] == "invalid-constraint"] == [10, 17]'
run check; exits 1; says 'will reject'
