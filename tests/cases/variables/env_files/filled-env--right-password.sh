# A password beside a placeholder is still masked.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.env
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put web.env <<'END'
DATABASE_URL=postgres://shop:Zq8vN2xLw7Rt@{{ host }}/shop
END
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: "web.env"
    dest: "/srv/web.env"
END
commit
sed -i 's/Zq8vN2xLw7Rt/Hk4mB9cYp3Ds/' web.env
run diff HEAD -v; says DATABASE_URL; lacks 'Zq8vN|Hk4mB'
