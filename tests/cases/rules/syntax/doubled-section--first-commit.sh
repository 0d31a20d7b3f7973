# Without an earlier version to compare with, the repair still adds no network.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [inner, outer]
networks:
  inner: {}
  outer: {}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
sed -i 's/^networks:/&\n&/' stack.yml
commit
sed -i 5d stack.yml
run diff HEAD; says 'no longer rejects'; lacks 'outer|restart'
