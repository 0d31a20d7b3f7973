# Neither adding nor removing the repetition changes a service or a network.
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
commit
sed -i 's/^  outer/networks:\n&/' stack.yml
run diff HEAD; verdict ✗; says 'defined twice'; lacks 'outer|web'
commit
git checkout -q HEAD~1 -- stack.yml
run diff HEAD; verdict ✓; lacks 'outer|restart'
