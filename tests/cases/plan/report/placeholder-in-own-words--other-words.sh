# The stand-ins for these services are words of the reports. Only the services get their placeholders back.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
put stack.yml.j2 <<'END'
services:
  "{{ revision }}":
    image: example/api:1.4
    environment: {DB_HOST: db}
  "{{ services }}":
    image: example/web:1.4
    environment: {DB_HOST: db}
  db:
    image: example/db:1.4
END
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
commit
for format in human markdown; do
    run plan --format "$format" --show all
    says 'shop.?_\{\{ revision \}\}'; says 'diff REVISION --show steps'; lacks 'shop.?_(REVISION|SERVICES)'
    run plan --format "$format" --maintenance
    says 'shop.?_\{\{ (revision|services) \}\}'; lacks 'shop.?_(REVISION|SERVICES)'
done
sed -i 's/:1.4/:1.5/' stack.yml.j2
run diff HEAD --show all
says 'config --only SERVICES'; says '2\. deploy \{\{ revision \}\}, \{\{ services \}\}'; lacks 'shop_(REVISION|SERVICES)'
