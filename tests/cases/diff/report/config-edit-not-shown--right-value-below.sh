# A value on the lines below its secret key is masked, whatever ends the line of the key.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
write() {
    put app.conf <<END
workers: $1
password: &db
  anchor$2
token: |2
  indent$2
password-hash: >
  kebab$2
auth-users:
  - ann:item$2
db.password=first\\
  continued$2
<secret type="plain">
element$2
</secret>
secret = <<EOT
heredoc$2
EOT
basicauth /admin/* {
  ann block$2
}
"passwords": {
"a": "x",
"db": "flat$2"
}
[auth.users]
ann = section$2
END
}
write 4 apricot; commit
write 8 bilberry; sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says 'workers: 8'; lacks 'apricot|bilberry'
