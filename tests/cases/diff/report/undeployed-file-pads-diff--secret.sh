# A local file keeps its rows if a secret replaces a variable.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: [node.role == manager]}}
END
put docker-compose.yml <<'END'
services:
  web:
    image: example/web:1.4
    restart: always
    environment:
      DB_PASSWORD: ${DB_PASSWORD}
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
sed -i 's/PASSWORD: .*/PASSWORD: Vq83nTz61LpXw4/' docker-compose.yml
run diff HEAD; says 'if you deploy this file'; says DB_PASSWORD; lacks Vq83
