# Docker ignores `:?` before another variable, so the help requires the password elsewhere.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      DB_URL: postgres://shop:Vq7mZ2xLp9Rt@db.example.org/${DB:-shop}
END
run check -v; says 'or write .\$\{[A-Z_]+\}.*x-required'
sed -i -e 's/Vq7mZ2xLp9Rt/${DB_PASSWORD}/' -e '1i x-required: ["${DB_PASSWORD:?}"]' stack.yml
run check; verdict ✓
