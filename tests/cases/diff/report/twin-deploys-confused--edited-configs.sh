# Two alternative files of one stack declare the same two configs. Each edit is one error, and there is one help.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site, menu]
configs:
  site: {file: ./site.ini}
  menu: {file: ./menu.ini}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
sed s/web:1.4/small:1.4/ stack.yml > single.yml
echo 'docker stack deploy -c single.yml shop' > single.sh
echo 'color = red' | tee site.ini > menu.ini
commit
echo 'color = blue' | tee site.ini > menu.ini
run diff HEAD; exits 1; says 'because of 2 errors'; once 'help:'; says 'single\.yml:'; says 'stack\.yml:'
