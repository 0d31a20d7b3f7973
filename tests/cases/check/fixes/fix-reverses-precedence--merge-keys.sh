# Docker 27 accepts two merge keys, and the later one wins. A safe fix keeps that.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-base: &base
  image: example/web:1.0
x-queue: &queue
  image: example/queue:1.0
services:
  queue:
    <<: *base
    <<: *queue
END
commit
run check; says duplicate-merge-key
run check --fix
run specs -c stack.yml -s shop; exits 0; says 'example/queue'
