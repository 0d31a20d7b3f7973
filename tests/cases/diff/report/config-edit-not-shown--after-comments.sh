# A file that had only comments is no list of accounts.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
echo '# Overrides go here.' > app.conf; commit
echo 'upload_limit = 20m' >> app.conf; sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says 'upload_limit = 20m'
