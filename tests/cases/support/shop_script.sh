# Writes a stack with a web server and a database, and a script that deploys it as `shop`.
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      LEVEL: info
  db:
    image: postgres:17.5
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
secrets:
  db: {external: true, name: db_v1}
volumes:
  data: {}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
