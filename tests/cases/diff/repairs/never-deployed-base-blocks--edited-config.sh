# One config's file was always missing, so Docker has never created the other, and will not refuse its new content.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site, limits]
configs:
  site: {file: ./site.conf}
  limits: {file: ./limits.conf}
END
echo 'listen 80' | put site.conf
commit 'Add the shop'
echo 'listen 8080' | put site.conf
echo 'rate 10' | put limits.conf
commit 'Add the missing file'
run diff HEAD~ HEAD
exits 0; verdict '!'; says 'if it ran anyway, the content of config'

# Now there is a version that can run.
echo 'listen 9090' | put site.conf
run diff HEAD
exits 1; says 'error: the content of config'
