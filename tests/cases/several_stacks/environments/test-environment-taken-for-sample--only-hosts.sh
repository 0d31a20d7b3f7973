# Only `hosts` names the environment.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
put deploy.yml <<'END'
- hosts: test
  tasks:
    - shell: docker stack deploy -c stack.yml shop
      environment: {TAG: '{{ web_tag }}'}
END
echo 'web_tag: "1.4"' | put inventories/test/group_vars/all.yml
commit
sed -i s/1.4/1.5/ inventories/test/group_vars/all.yml
run diff HEAD; says all.yml; verdict not ✓
