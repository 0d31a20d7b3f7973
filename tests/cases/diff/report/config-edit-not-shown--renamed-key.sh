# A config is rotated by its key, in the short syntax. Its row still counts the lines.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
sed -i 's/, name: app_v1//; s/\[app\]/[app_v1]/; s/ app:/ app_v1:/' stack.yml
echo 'upload_limit = 2m' > app.conf; commit
echo 'upload_limit = 20m' > app.conf; sed -i s/_v1/_v2/ stack.yml
run diff HEAD; says '1 line added, 1 removed'
