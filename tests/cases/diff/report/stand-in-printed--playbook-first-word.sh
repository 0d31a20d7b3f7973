# In a playbook, expressions with the same first word share a stand-in, so the report shows only that word. An expression
# with a first word of its own stays whole. Neither becomes a variable that does not exist.
. "$LIB/lib.sh"
put site.yml <<'END'
- hosts: managers
  tasks:
    - community.docker.docker_stack:
        name: shop
        compose:
          - services:
              web:
                image: example/web:1.4
                environment:
                  COLOR: "{{ config.a }}"
                  THEME: "{{ config.b }}"
                  DOMAIN: "{{ site.domain }}"
END
commit
sed -i 's/\(COLOR\|DOMAIN\): "/&new-/' site.yml
run diff HEAD
says 'COLOR=new-\{\{ config\.… \}\}'
says 'DOMAIN=new-\{\{ site\.domain \}\}'
lacks '\$\{(config|site)'
