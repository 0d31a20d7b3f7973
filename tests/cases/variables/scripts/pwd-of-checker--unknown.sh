# Without a deploy command, `$PWD` is unknown. With one, it is that command's directory. Deploying from here keeps our own.
. "$LIB/lib.sh"
put web/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
configs:
  site:
    file: $PWD/site.conf
END
echo 'listen 80' | put web/site.conf
commit
export PWD
run check --format json; holds 'report["stacks"] and not errors and not warnings'
run check --strict; exits 1; says missing-file
run check -c web/stack.yml; exits 1; says missing-file
run config web; says "$PWD/site.conf"

echo 'docker stack deploy -c stack.yml shop' | put web/deploy.sh
run check; exits 0
rm web/deploy.sh
echo 'docker stack deploy -c web/stack.yml shop' | put deploy.sh
cd web
run check; exits 1; says missing-file
