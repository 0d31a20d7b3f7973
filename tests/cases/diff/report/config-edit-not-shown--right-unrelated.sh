# A service loses one config and gets an unrelated one. Neither is an edit of the other.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [mail]}
configs:
  mail: {file: ./mail.conf}
END
echo 'port = 25' > mail.conf; echo 'size = 2' > cache.conf; commit
sed -i s/mail/cache/g stack.yml
run diff HEAD; says 'api will restart'; lacks 'line added|new content'
