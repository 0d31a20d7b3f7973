# If Docker rejects the file, rows and findings still have the written names.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
printf 'services:\n  "web-{{ zone }}":\n    image: example/web:1.4\n' > stack.yml.j2; commit
echo '    healthcheck: {test: [true]}' >> stack.yml.j2
run diff HEAD; says 'web-\{\{ zone \}\} has changed'; lacks 'web-ZONE'
