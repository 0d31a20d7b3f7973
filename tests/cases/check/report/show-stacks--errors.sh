# --show stacks gives the counts for two stacks that each have one error.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    portz: ["80"]
END
sed s/web/wiki/ stack.yml > wiki.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'docker stack deploy -c wiki.yml wiki' >> deploy.sh
commit
run check
plain=$out
run check --show stacks
[ "$out" != "$plain" ] || fail "--show stacks adds nothing"
says 'shop: 1 error.* wiki: 1 error'

# A stack without findings has a line too.
sed -i /portz/d wiki.yml
run check --show stacks; says 'wiki: no findings'
