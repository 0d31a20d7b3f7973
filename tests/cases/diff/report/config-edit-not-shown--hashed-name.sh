# A config whose name has the hash of its file gets its count and its lines too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
printf 'export HASH=$(md5sum app.conf | cut -c1-8)\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
sed -i 's/app_v1/"app_${HASH}"/' stack.yml
echo 'upload_limit = 2m' > app.conf; commit
echo 'upload_limit = 20m' > app.conf
run diff HEAD; says '1 line added, 1 removed'
run diff HEAD -v; says 'upload_limit = 20m'; lacks 'new HASH'
