# The change moves a config into the image, which each release builds again, so the file stays.
. "$LIB/lib.sh"
put deploy.sh <<'END'
export TAG=$(git rev-parse HEAD)
docker build -t registry.example.org/proxy:$TAG .
docker stack deploy -c stack.yml shop
END
echo 'FROM nginx:1.28' > Dockerfile
echo 'include /etc/nginx/tls.conf;' > site.conf
echo 'ssl_protocols TLSv1.3;' > tls.conf
put stack.yml <<'END'
services:
  proxy:
    image: registry.example.org/proxy:${TAG}
    configs:
      - {source: site, target: /etc/nginx/conf.d/default.conf}
      - {source: tls, target: /etc/nginx/tls.conf}
configs:
  site: {file: site.conf}
  tls: {file: tls.conf}
END
commit
sed -i '/tls/d' stack.yml
echo 'COPY tls.conf /etc/nginx/tls.conf' >> Dockerfile
run diff HEAD
says proxy
lacks read-file-removed

# The tag `latest` doesn't show that the image changes, but the Dockerfile does.
git checkout -q .
sed -i 's/[$]{*TAG}*/latest/' stack.yml deploy.sh
commit
sed -i '/tls/d' stack.yml
run diff HEAD
says read-file-removed
echo 'COPY tls.conf /etc/nginx/tls.conf' >> Dockerfile
run diff HEAD
says proxy
lacks read-file-removed
