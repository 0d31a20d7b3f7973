# Line ends and attributes don't hide a committed line. An edit of the indentation says so, and a huge edit is cut.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'app.conf -diff' > .gitattributes
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
printf 'depth = 1\r\nwidth = 2\r\n' > app.conf
commit
sed -i s/_v1/_v2/ stack.yml
printf 'depth = 1\r\nwidth = 3\r\n' > app.conf
run diff HEAD -v; says '- app.conf:2: width = 2'; lacks 'not shown|whitespace'
printf 'depth = 1\r\n  width = 2\r\n' > app.conf
run diff HEAD -v; says 'app.conf:2: width = 2 \(other whitespace\)'
seq -f 'item = %g' 1000 > app.conf
run diff HEAD -v; says '802 lines not shown, because the edit is too long'; lacks 'item = 999'
