# A file for development extends the real stack, whose mistakes are still reported.
. "$LIB/lib.sh"
put docker-compose.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: [node.role == worker]}}
  mail:
    deploy: {replicas: 2}
  cache:
    image: redis:7.4
END
put dev/compose.yml <<'END'
services:
  web:
    extends: {file: ../docker-compose.yml, service: web}
    build: ..
END
echo 'docker stack deploy -c proxy.yml proxy' > deploy.sh
echo 'services: {proxy: {image: "nginx:1.27"}}' > proxy.yml
commit
run check --format json; checked proxy.yml
run check -v; says 'docker-compose\.yml'
sed -i 's,^  mail:,&\n    image: example/mail:1.2\n    networks: [nowhere],' docker-compose.yml
run check; exits 1; says nowhere
