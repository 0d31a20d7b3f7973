# Taken literally, a help writes no secret into the file, and neither drops a network nor an entrypoint.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: ['--providers.swarm.endpoint=tcp://socket:2375', '--providers.docker.exposedbydefault=false']
  web:
    image: example/shop:4.2
    environment: {REDIS_URL: 'redis://cache:6379', API_TOKEN: '${API_TOKEN:-${OLD_TOKEN}}'}
    deploy:
      labels: ['traefik.http.middlewares.login.basicauth.users=admin:$apr1$Kx9vTq27$LmWq8Zr4Nc1Ybd7HsPa3e0']
  cache:
    image: redis:7.4
    command: --requirepass Kx9-vTq27LmW
    networks: [inner]
networks: {inner: {}}
END
run check --show all
says 'also list .default'; says 'exposedByDefault. the same value'; says 'help: move the expression'
says 'usersfile.{60,70}double each'; says 'exec docker-entrypoint.sh'
sed -i 's/^  web:/&\n    networks: [default]/' stack.yml
run check --show all; says 'to the .networks. of'; lacks 'also list .default'
sed -i '/basicauth/s/[$]/$$/g' stack.yml
run check --show all; says 'usersfile'; lacks 'double each'
