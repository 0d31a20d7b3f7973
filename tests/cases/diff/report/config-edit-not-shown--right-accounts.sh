# A pgpass file stays hidden if its host is a wildcard, and its password has a space.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
echo '*:5432:*:ann:apricot jam' > app.conf; commit
echo '*:5432:*:ann:bilberry jam' > app.conf; sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says 'new content'; lacks 'apricot|bilberry|app.conf:1'
