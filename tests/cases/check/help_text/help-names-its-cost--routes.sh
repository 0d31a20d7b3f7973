# Advice that removes a service or closes a port names the routes that go with it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command: ['--providers.swarm.endpoint=tcp://socket:2375', '--entrypoints.web.address=:80']
    ports: ['127.0.0.1:80:80']
  site:
    image: example/shop:4.2
    deploy:
      mode: replicated
      labels:
        traefik.http.routers.front.rule: Host(`shop.example.org`)
        traefik.http.services.front.loadbalancer.server.port: '8000'
END
commit
run check; says 'remove the port.*will take down the route .front'
sed -i 's/replicated/global/' stack.yml
for command in 'check --new' 'diff --git HEAD'; do
    run $command; says 'down until the deploy = note: That will take down the route .shop.example.org'
done
git checkout -q .; sed -i '/site:/,$d' stack.yml
run check --new; says 'service rm shop_site.; that will take down the route .front'
git checkout -q .; sed -i 's/site:/store:/' stack.yml
run check --new; says 'service rm shop_site'; lacks 'will take down'
