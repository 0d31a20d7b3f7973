# A destination or a value that only the deploy knows may be the old one.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=8000
        - traefik.http.routers.web.rule=Host(`${SITE}`)
END
printf 'export SITE=shop.org\ndocker -H ssh://one.example.org stack deploy -c stack.yml shop\n' > deploy.sh
commit
sed -i "s/one.example.org/\$MANAGER/" deploy.sh
run diff HEAD; verdict '?'
git checkout -q .
sed -i "s/shop.org/\$(choose site)/" deploy.sh
run diff HEAD; verdict '?'

# The service may have had no tasks before either.
echo "      replicas: \${COUNT}" >> stack.yml
commit
sed -i 's/replicas: .*/replicas: 0/' stack.yml
run diff HEAD; verdict '?'
