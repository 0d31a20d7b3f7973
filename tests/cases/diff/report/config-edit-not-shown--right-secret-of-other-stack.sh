# One stack has a file as a config, and another as a secret. It is a secret's content.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
echo 'docker stack deploy -c blog.yml blog' >> deploy.sh
put blog.yml <<'END'
services:
  web: {image: "example/web:1.4", secrets: [app]}
secrets:
  app: {file: ./app.conf, name: blog_v1}
END
echo 'unlock = apricot' > app.conf; commit
echo 'unlock = bilberry' > app.conf; sed -i s/_v1/_v2/ stack.yml blog.yml
run diff HEAD -v; says 'new content in app.conf'; lacks 'apricot|bilberry|unlock'
