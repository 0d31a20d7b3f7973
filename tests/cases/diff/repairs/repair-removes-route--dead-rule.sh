# An address that no request has matched cannot go away. The other alternatives of its rule can.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack() {
    put stack.yml <<END
services:
  web:
    image: example/shop:4.2
    deploy:
      labels:
        traefik.enable: 'true'
        traefik.http.routers.shop.rule: $1
        traefik.http.services.shop.loadbalancer.server.port: '8000'
END
}
for rule in 'Host(`https://shop.example.org`)' 'Host(`shop.example.org:443`)' 'PathPrefix(`api`)' \
    'Host(`old.example.org`) && PathPrefix(`/api/*`)'; do
    stack "$rule"; commit
    stack 'Host(`shop.example.org`)'
    run diff --git HEAD; lacks 'route-removed'
done
stack 'Host(`https://shop.example.org`) || Host(`www.example.org`)'; commit
stack 'Host(`shop.example.org`)'
run diff --git HEAD; says 'www.example.org.? will no longer be reachable'
