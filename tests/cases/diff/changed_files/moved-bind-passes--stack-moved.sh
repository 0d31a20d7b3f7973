# The stack file moves together with the mounted file. The path is written as before, but the nodes don't have what it now means.
. "$LIB/lib.sh"
echo 'docker -H ssh://deploy@manager.example.org stack deploy -c shop/stack.yml shop' > deploy.sh
put shop/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./site.conf:/etc/site.conf:ro"]
END
echo 'level = 1' > shop/site.conf
commit
mkdir stacks; git mv shop stacks/
sed -i 's|shop/stack.yml|stacks/shop/stack.yml|' deploy.sh
run diff HEAD; says 'relative-bind-mount'; verdict not ✓
