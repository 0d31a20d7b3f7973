# An edit cannot turn a stack into a twin, and so hide its own mistake.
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
commit
echo '    build: .' >> compose.yml
echo '    networks: [missing]' >> compose.yml
run diff HEAD; verdict ✗; says 'missing. is not declared'
hook compose.yml; exits 1
