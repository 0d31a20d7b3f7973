# A command deploys unknown files, so the Compose file might be one of them.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: [node.role == manager]}}
END
put deploy.sh <<'END'
render | docker stack deploy -c - blog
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
sed -i 's/web:1.4/web:1.5/' ./*.yml
run diff HEAD; says 'if you deploy this file'; says 'web would restart'
