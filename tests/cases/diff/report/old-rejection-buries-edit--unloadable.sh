# Docker can load neither side. The row still says what the edit would do.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    mem_limit: 1g
    colour: blue
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
run diff HEAD; exits 1; says 'web would restart with downtime'; once 'error:'; says '1 more error'
run diff HEAD -v; says 'rewritten-by'
