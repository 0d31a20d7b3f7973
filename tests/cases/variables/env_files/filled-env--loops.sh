# A task can name the env file through its loop. The text around a placeholder is still compared.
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
    src: "{{ item.from }}"
    dest: "/srv/{{ item.to }}"
  loop: [{from: web.env, to: web.env}]
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ item }}"
    dest: "/srv/"
  with_fileglob: "../*.env"
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
echo '- template: src=web.env dest=/srv/web.env' > tasks/files.yml
run check --format json; checked stack.yml; holds 'not errors + warnings'
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ item }}"
    dest: "/srv/web.env"
  with_fileglob: ["{{ inventory_dir }}/web.env"]
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
commit
sed -i 's|/shop|/store|' web.env
run diff HEAD; exits 0; says 'web will restart'; says '/store'
commit
echo 'ZONE={{ zone }}' >> web.env
run diff HEAD; exits 0; says 'web will restart'
commit
rm tasks/files.yml
run diff HEAD; verdict ✗
