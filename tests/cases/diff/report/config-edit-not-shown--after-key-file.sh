# A line that ends with the path of a key is complete, so the lines below it stay readable.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
printf 'ssl_certificate_key /etc/ssl/site.key;\nssl_protocols TLSv1.2;\n' > app.conf; commit
sed -i s/1.2/1.3/ app.conf; sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says '\+ app.conf:2: ssl_protocols \*\*\*;'
