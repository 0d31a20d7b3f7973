# `--prune` removes a service that has left the file, unless it would also remove those of another file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4"}
  legacy: {image: "example/legacy:1.4"}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i /legacy/d stack.yml
run diff main; says 'deploy with .--prune'; says 'docker service rm shop_legacy'

git checkout -q stack.yml
echo 'services: {mailer: {image: "example/mailer:1.4"}}' > mail.yml
echo 'docker stack deploy -c mail.yml shop' >> deploy.sh
commit
sed -i /legacy/d stack.yml
run diff main; says 'docker service rm shop_legacy'; lacks 'deploy with .--prune'
