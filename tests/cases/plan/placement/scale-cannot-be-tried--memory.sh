# `--scale` answers "would six fit?" without an edit. Each of the two nodes has room for two tasks.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put nodes.yml <<'END'
nodes:
  alder: {role: manager, memory: 4GiB}
  birch: {memory: 4GiB}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      resources: {reservations: {memory: 1500M}}
END
run plan --scale web=4
exits 0
says 'web 4/4'
run plan --scale web=6
exits 1
says 'web 4/6'
run plan --scale shop_web=6 --add 1x2cpu4GiB
exits 0
says 'web 6/6'
attempt plan --scale wbe=6
exits 2
says 'web'
run plan --scale web=4 --down birch; exits 1; says '2 of 4 tasks will run'
attempt plan --scale web=many; exits 2; says 'web=12'
echo 'services: {web: {image: "example/blog:1.0"}, agent: {image: "example/agent:1.0", deploy: {mode: global}}}' | put blog.yml
echo 'docker stack deploy -c blog.yml blog' >> deploy.sh
attempt plan --scale web=2; exits 2; says 'blog_web.*shop_web'
attempt plan --scale agent=2; exits 2; says 'global'
run plan --scale shop_web=2 --scale blog_web=5; says 'web 2/2'; says 'web 5/5'
