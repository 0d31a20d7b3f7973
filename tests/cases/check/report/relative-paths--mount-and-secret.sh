# The deploy runs on another machine, where the paths of this one mean nothing.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: [./html:/html]
    secrets: [key]
    configs: [site]
configs:
  site: {file: ./site.conf}
secrets:
  key: {file: ./key.txt}
END
echo 'name {{ env "NAME" }}' > site.conf
echo 'ssh manager "cd /srv/shop && docker stack deploy -c stack.yml shop"' > deploy.sh
run check --show all --format short; says '`./html` is a path on the machine that deploys'; says 'file `./key.txt`'
says 'placeholders in `./site.conf`'; lacks "$PWD"
