# The count of the services that restart on every deploy still names a database and a job, also in a stack without an edit.
. "$LIB/lib.sh"
put deploy.sh <<'END'
export TAG=$(git rev-parse --short HEAD)
docker stack deploy -c stack.yml shop
docker stack deploy -c blog.yml blog
END
put stack.yml <<'END'
services:
  cache: {image: "memcached:1.6.30"}
  front: {image: "example/app:${TAG}"}
  mailer: {image: "example/app:${TAG}"}
  store: {image: "example/store:${TAG}", volumes: ["rows:/var/lib/mysql"]}
  migrate: {image: "example/app:${TAG}", deploy: {restart_policy: {condition: none}}, command: [manage.py, migrate]}
volumes: {rows: {}}
END
put blog.yml <<'END'
services:
  pages: {image: "example/pages:${TAG}"}
  posts: {image: "postgres:17.5", labels: {release: "${TAG}"}}
END
commit
sed -i s/1.6.30/1.6.31/ stack.yml
for format in human markdown; do
    run diff HEAD --format $format; exits 0; lacks 'front|mailer|pages|If TAG has changed'
    says '3 other services will restart on every deploy, including store, and migrate will run again, because TAG is the commit'
    says 'In other stacks, 2 services will restart on every deploy, including posts, because TAG is the commit'
done
run diff HEAD -v; says front; says mailer; says pages
