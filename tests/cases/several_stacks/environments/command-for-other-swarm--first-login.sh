# `ssh` takes the first user and the first port that it gets, and so does a printed command.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo 'ssh -o Port=2201 -p 2202 -l ann bob@manager.example.org docker stack deploy -c stack.yml shop' > deploy.sh
commit
echo 'services: {web: {image: "example/web:1.4", deploy: {mode: global}}}' > stack.yml
run diff --git main -v; says 'docker -H ssh://ann@manager.example.org:2201 service rm shop_web'
