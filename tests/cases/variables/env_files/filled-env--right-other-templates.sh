# None of these tasks renders the file that Docker reads.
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
put blog/web.env < web.env
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "blog/web.env"
    dest: "/srv/blog/web.env"
END
run check --format json; holds 'any(it["rule"] == "invalid-template" for it in errors)'
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ site }}.conf.j2"
    dest: "/etc/nginx/"
END
run check --format json; holds 'any(it["rule"] == "invalid-template" for it in errors)'
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ source }}"
    dest: "/etc/nginx/nginx.conf"
END
run check --format json; holds 'any(it["rule"] == "invalid-template" for it in errors)'
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "{{ item.src }}"
    dest: "/srv/{{ item.path }}"
  with_filetree: blog/
END
run check --format json; holds 'any(it["rule"] == "invalid-template" for it in errors)'
