# The env file needed no step before, so an old task with an unknown source does not excuse this edit.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'REGION=east' > web.env
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ item }}"
    dest: "/srv/"
  loop: "{{ templates }}"
END
commit
put web.env <<'END'
REGION={{ region }}
SITE=https://{{ vault[stage].host }}/shop
END
run diff HEAD; verdict ✗
hook web.env; exits 1; says invalid-template
