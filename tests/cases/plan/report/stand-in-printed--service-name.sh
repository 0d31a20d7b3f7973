# A template gives a service its name. Each section of `plan` and `diff` shows the placeholder, and other names stay as they are.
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
    says 'cannot run \(shop.?_web-\{\{ zone \}\}\)'; says 'web-ZONES'; lacks 'web-ZONE\b'
    for options in '--show all' '--down w1 --show all'; do
        # shellcheck disable=SC2086
        run plan --format "$format" $options
        says 'web-ZONES'; lacks 'web-ZONE\b'
    done
done
sed -i 's/nginx:1.27/nginx:1.28/; s/redis:7/redis:7.4/; s/replicas: 3,/replicas: 2,/' stack.yml.j2
for format in human markdown; do
    run diff HEAD --format "$format" --show all
    says 'If the new version crashes'; says 'web-ZONES'; lacks 'web-ZONE\b'
done
sed -i 's/nginx:1.28/postgres:16/' stack.yml.j2
run plan; says '\(service web-\{\{ zone \}\}\)'
sed -i 's/postgres:16/nginx:{{ tag }}/' stack.yml.j2
commit
sed -i 's/redis:7.4/redis:8/' stack.yml.j2
run diff HEAD -v; says 'If \{\{ tag \}\} has changed, web-\{\{ zone \}\} will restart'
sed -i 's/web-{{ zone }}:/"{{ NAME }}":/; s/web-ZONES:/"{{ ENV }}-{{ NAME }}":/' stack.yml.j2
run plan; says '\{\{ ENV \}\}-\{\{ NAME \}\}'; lacks '\{\{ \{\{'
sed -i 's/"{{ NAME }}":/"{{ service }}":/' stack.yml.j2
run plan; says 'SERVICE TASKS'; says '\{\{ service \}\}'
