# The stand-in for {{ restart.policy }} is restart_policy, which a help has as a key of its own.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {POLICY: "{{ restart.policy }}"}\n' > stack.yml.j2; commit
echo '    restart: "no"' >> stack.yml.j2
run diff HEAD -v; says 'restart_policy'; lacks 'deploy\.\{\{'
