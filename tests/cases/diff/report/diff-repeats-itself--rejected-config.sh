# The finding has Docker's error and the help, so the rejected config needs no row.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo one | put site.conf
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", configs: [site]}
configs:
  site:
    file: ./site.conf
END
commit
echo two | put site.conf
run diff main; exits 1
says '^✗ shop: error: .*config-content-changed .*= help: '
once "Docker's error"; lacks '✗ rejected'
