# A task with an unknown source leaves one warning, but excuses no typo in one of Swarm's placeholders.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put web.env <<'END'
REGION={{ region }}
SITE=https://{{ vault[stage].host }}/shop
END
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ item }}"
    dest: "/srv/"
  loop: "{{ templates }}"
END
run check --format json; holds 'not errors and len(warnings) == 1'
commit
sed -i 's/1.4/1.5/' stack.yml
run diff HEAD; exits 0; says 'web (will|would) restart'
echo 'placeholders = ["{{...}}"]' > swarm-plan.toml
run check --format json; checked stack.yml; holds 'not errors + warnings'
rm swarm-plan.toml
echo 'SLOT={{.Task.Slott}}' >> web.env
run check --format json; holds 'any(it["rule"] == "invalid-template" for it in errors)'
