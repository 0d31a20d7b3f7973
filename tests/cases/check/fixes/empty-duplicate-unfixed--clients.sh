# With any client, the fix removes empty and identical copies, and keeps comments.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for version in 26 29; do
    put stack.yml <<'END'
networks:  # None yet
  # old:
services:
  web:
    image: example/web:1.4
    networks: [back]
    image: example/web:1.4
networks:
  back:
END
    run check --fix --docker "$version"
    run specs -c stack.yml -s shop; exits 0; says shop_back
    [ "$(grep -c '#' stack.yml)" = 2 ] || fail 'a comment is lost'
done
