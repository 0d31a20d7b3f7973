# A mounted directory moves, and Git has not been told yet. Its warning is old. That of a mount with another file is new.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    volumes: ["./site:/srv/site:ro"]
    deploy:
      placement: {constraints: [node.role == worker]}
END
mkdir site www; echo one > site/index.html; echo two > www/index.html
commit
mv site public
sed -i 's|"./site|"./public|' stack.yml
run diff HEAD; lacks relative-bind-mount
run check --new; lacks relative-bind-mount

cp -r public site
run diff HEAD; says relative-bind-mount

rm -r site public
sed -i 's|"./public|"./www|' stack.yml
run diff HEAD; says relative-bind-mount
