# The path repeats the directory of the stack file. The advice does not leave that directory only to return to it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stacks/web/stack.yml shop' > deploy.sh
echo on | put stacks/web/site.conf
echo on | put stacks/common/base.conf
put stacks/web/stack.yml <<'END'
services:
  web: {image: "example/web:1.0", configs: [site, base]}
configs:
  site: {file: ./stacks/web/site.conf}
  base: {file: stacks/common/base.conf}
END
commit
run check; says 'write .\./site\.conf'; says 'write .\.\./common/base\.conf'
