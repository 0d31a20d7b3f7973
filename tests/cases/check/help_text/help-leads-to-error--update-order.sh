# Advice about the order of updates covers the rollback, and fits the service.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    ports: [{target: 80, published: 80, mode: host}]
    deploy:
      placement: {constraints: [node.hostname == w1]}
      update_config: {order: start-first}
      rollback_config: {order: start-first}
END
run check; says 'that order in .rollback_config'; says 'down during each update'
sed -i '/rollback_config/d; s/placement:.*/mode: global/' stack.yml
run check; says 'order: stop-first'; lacks 'rollback_config|down during each update'

echo 'allow 192.0.2.0/24;' > office.conf
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27.0
    ports: ['80:80']
    configs: [{source: office, target: /etc/nginx/conf.d/office.conf}]
    deploy: {update_config: {order: start-first}}
configs: {office: {file: office.conf}}
END
run check; says 'mode: host.*also needs .order: stop-first'

printf '[plan]\nmin-available = { web = 1 }\n' > swarm-plan.toml
echo "services: {web: {image: 'example/web:1.0'}}" > stack.yml
run check; says 'start-first. in .update_config. and .rollback_config'
sed -i 's,example/web:1.0,postgres:17.2,' stack.yml
run check; says 'reduce .min-available'; lacks 'start-first|more replicas'
