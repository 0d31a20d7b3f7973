# One line has two commands whose files are unknown, and one file has two edits. Each list names the line or the file once.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.28\n' > stack.yml
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
docker stack deploy -c /srv/blog.yml blog; render | docker stack deploy -c - wiki
END
commit
run check; says 'To account for deploy.sh:2, run'
printf 'services:\n  web:\n    image: example/web:1.4\n    restart: always\n  feed:\n    image: example/feed:1.4\n' | put local/docker-compose.yml
commit
sed -i s/1.4/1.5/ local/docker-compose.yml
run diff HEAD; says 'local/docker-compose.yml \(if you deploy this file\)'; lacks 'docker-compose.yml(,| and) local/'
