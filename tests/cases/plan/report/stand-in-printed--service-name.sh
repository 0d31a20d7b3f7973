# A template gives a service its name. The tables and the verdict of `plan` show the placeholder, and other names stay as they are.
. "$LIB/lib.sh"
put stack.yml.j2 <<'END'
services:
  web-{{ zone }}:
    image: nginx:1.27
    deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}
  web-ZONES:
    image: redis:7
END
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
commit
for format in human markdown; do
    run plan --format "$format"
    out=${out%%<details>*}
    says 'cannot run \(shop.?_web-\{\{ zone \}\}\)'; says 'web-ZONES'; lacks 'web-ZONE\b'
done
sed -i 's/web-{{ zone }}:/"{{ NAME }}":/; s/web-ZONES:/"{{ ENV }}-{{ NAME }}":/' stack.yml.j2
run plan; says '\{\{ ENV \}\}-\{\{ NAME \}\}'; lacks '\{\{ \{\{'
