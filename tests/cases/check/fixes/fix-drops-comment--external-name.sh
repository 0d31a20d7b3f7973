# The fix only moves `name`, so the comments about that name stay.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [front]
networks:
  front:
    external:
      # Created by the proxy stack
      name: proxy_front  # Never rename it
END
run check --fix --show info
grep -q 'external: true' stack.yml || fail 'nothing was fixed'
grep -q 'Created by the proxy' stack.yml && grep -q 'Never rename it' stack.yml || fail 'a comment is gone'
grep -qx '    name: proxy_front  # Never rename it' stack.yml || fail 'the comment has left its line'
