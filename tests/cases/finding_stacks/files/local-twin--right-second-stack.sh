# The file stays a stack if something might deploy it, if it has other services, or if no pipeline names the other.
. "$LIB/lib.sh"
put compose-swarm.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      update_config: {order: stop-first}
END
cp compose-swarm.yml compose.yml
put Jenkinsfile <<'END'
shipStack("compose-swarm.yml", "shop")
END
echo '    build: .' >> compose.yml
commit
git checkout -q . && git clean -qf
echo 'docker stack deploy -c compose.yml lab' > lab.sh
run check --format json; checked compose.yml compose-swarm.yml
git checkout -q . && git clean -qf
echo 'shipStack("compose.yml", "lab")' >> Jenkinsfile
run check --format json; checked compose.yml compose-swarm.yml
git checkout -q . && git clean -qf
echo '  mail: {image: example/mail:2.0}' >> compose.yml
run check --format json; checked compose.yml compose-swarm.yml
git checkout -q . && git clean -qf
sed -i 's|^|// |' Jenkinsfile
run check --format json; checked compose.yml compose-swarm.yml
