# Ansible copies a folder into `dest`. With a final slash on `src`, it copies only the contents.
. "$LIB/lib.sh"
put assets/dashboards/home.json <<< '{}'
put swarm/stack.yml <<'END'
services:
  charts:
    image: example/charts:9.1
    configs: [home]
configs:
  home: {file: ./dashboards/home.json}
END

# copy SOURCE DESTINATION MISSING_FILES
copy() {
    put swarm/deploy.yml <<END
- hosts: managers
  tasks:
    - copy: {src: $1, dest: $2}
    - copy: {src: stack.yml, dest: /srv/shop/stack.yml}
    - shell: docker stack deploy -c stack.yml shop
      args: {chdir: /srv/shop}
END
    commit
    run check --format json; checked swarm/stack.yml
    holds "sum('home.json' in it['message'] for it in errors + warnings) == $3"
}
copy ../assets/ /srv/shop 0
copy ../assets/dashboards/ /srv/shop/dashboards 0
copy ../assets/dashboards/ /srv/shop/dashboards/ 0
copy ../assets/dashboards/ /srv/shop 1
copy ../assets/dashboards/ /srv/shop/ 1
copy ../assets /srv/shop 1
copy ../assets/dashboards /srv/shop/dashboards 1
