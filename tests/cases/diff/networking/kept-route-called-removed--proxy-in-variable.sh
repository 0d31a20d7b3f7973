# A TCP route stays if the image of its proxy becomes unknown.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm, "--entrypoints.mqtt.address=:1883"]
    ports: ["1883:1883"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  broker:
    image: example/broker:1.4
    deploy:
      labels:
        - traefik.tcp.routers.broker.rule=HostSNI(`*`)
        - traefik.tcp.routers.broker.entrypoints=mqtt
        - traefik.tcp.services.broker.loadbalancer.server.port=1883
END
commit
sed -i 's/traefik:v3.7/${IMAGE}/' stack.yml
run diff HEAD; exits 0; lacks route-removed
says 'proxy might restart'
