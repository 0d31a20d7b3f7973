# The volume moves away from the data directory. The program does not look for its data in an old mount of a subfolder.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  charts:
    image: grafana/grafana:11.2.0
    volumes:
      - charts:/var/lib/grafana
      - /srv/boards:/var/lib/grafana/dashboards
volumes:
  charts:
END
commit
sed -i 's|charts:/var/lib/grafana|charts:/data|' stack.yml
run diff HEAD
says 'without its data'
lacks '(to|looks in) .?/srv/boards'
