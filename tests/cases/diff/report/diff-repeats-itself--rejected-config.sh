# The finding explains the rejection once, and `-v` adds Docker's error.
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
verdict ✗; says 'error: .*config-content-changed .*= help: '
once 'its name did not'; lacks "Docker's error"
run diff main -v; says "Docker's error"
