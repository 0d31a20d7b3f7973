# An edit of the twin gets no `?`, even if the pipeline also builds from the file for Swarm.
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
cp compose.yml compose-swarm.yml
commit
sed -i 's/1.4/1.5/' compose*.yml
run diff HEAD; verdict ✓; says '1 service'
