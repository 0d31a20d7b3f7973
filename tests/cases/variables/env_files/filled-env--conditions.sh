# Docker never sees the statements of a rendered env file, and an edit of either branch shows.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put web.env <<'END'
{% if debug %}
LEVEL=debug
{% else %}
LEVEL=info
{% endif %}
END
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "web.env"
    dest: "/srv/web.env"
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
commit
sed -i 's/=debug/=trace/' web.env
run diff HEAD; says 'web (will|might) restart'
