# A plan names a route as the template has it.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: all
  tasks:
    - template: {src: stack.yml.j2, dest: /srv/stack.yml}
    - shell: docker stack deploy -c /srv/stack.yml shop
END
put stack.yml.j2 <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.http.routers.a.rule=Host(`{{ site.domain }}`)
        - traefik.http.services.a.loadbalancer.server.port=80
END
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml; commit
run plan; says 'routes affected'; lacks site_domain
run plan --down m1; lacks site_domain
