# The second section has more than the first, so no fix may remove it.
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
sed -i 's/^networks:/&\n  inner: {}\n&/' stack.yml
run check --fix; says 'merge both'
grep -q '^  outer' stack.yml || fail 'the fix has removed a network'
