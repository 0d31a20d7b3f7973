# The default report counts the lines, also if the config keeps its name. Only `-v` has their text, and JSON has neither.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'workers = 4\nupload_limit = 2m\n' > app.ini
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    configs: [{source: app, target: /etc/app.ini}]
configs:
  app: {file: ./app.ini, name: app_v1}
END
commit
printf 'workers = 4\nupload_limit = 20m\ntheme = dark\n' > app.ini
run diff HEAD; says 'content: 2 lines added, 1 removed'; lacks 'theme|bytes'
run diff HEAD -v; says '- app.ini:2: upload_limit = 2m \+ app.ini:2: upload_limit = 20m'; lacks workers

sed -i s/app_v1/app_v2/ stack.yml
run diff HEAD; says 'new content in app.ini; 2 lines added, 1 removed'; lacks theme
run diff HEAD -v --format json; says app_v2; lacks 'theme|lines added'
