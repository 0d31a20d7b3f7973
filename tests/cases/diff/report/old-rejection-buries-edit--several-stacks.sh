# Stacks with the same old error share a block, and one help has the command that lists each of them.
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
run diff HEAD; exits 1; once 'error:'; once 'if your deploy adds'; says 'also:'
for name in shop blog wiki; do once "-c $name.yml NAME"; done
