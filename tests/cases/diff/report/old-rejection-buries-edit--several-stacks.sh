# Each stack with an old error takes one line. `-v` has the command that lists each of them.
. "$LIB/lib.sh"
for name in shop blog wiki; do
  put "$name.yml" <<END
services:
  $name:
    image: example/web:1.4
  helper:
    command: serve
END
  echo "docker stack deploy -c $name.yml $name" >> deploy.sh
done
commit
sed -i 's/web:1.4/web:1.5/' shop.yml blog.yml wiki.yml
run diff HEAD; exits 1; lacks 'help:'
for name in shop blog wiki; do once "($name.yml:4)"; done
run diff HEAD -v; says 'if your deploy adds'
for name in shop blog wiki; do once "-c $name.yml NAME"; done
