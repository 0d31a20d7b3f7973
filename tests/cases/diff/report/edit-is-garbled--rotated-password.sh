# Only the password in a long URL changes.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      URL: postgres://shop:Vq83nTz61LpXw4@db.internal.example.org:5432/orders?sslmode=require&timeout=30
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/Vq83/Hk52/' stack.yml
run diff HEAD; once 'URL=…:***@…'; lacks 'nTz61'
run diff HEAD -v; says 'sslmode=require'; lacks 'nTz61'
