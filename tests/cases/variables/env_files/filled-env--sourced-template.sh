# The shell only reads the env file after Ansible has rendered it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes:
      - ${STORE}/uploads:/uploads
      - ${STORE}/cache:/cache
END
put deploy.sh <<'END'
set -a
. ./.env
docker stack deploy -c stack.yml shop
END
echo 'STORE=STORE_PATH' > .env
echo 'STORE={{ store }}' > .env
put tasks/files.yml <<'END'
- ansible.builtin.template:
    src: ".env"
    dest: "/srv/.env"
END
run check --format json; checked stack.yml; holds 'not errors + warnings'
