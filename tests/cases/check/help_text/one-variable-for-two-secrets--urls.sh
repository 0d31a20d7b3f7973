# Passwords in URLs, and those under one name in two services, each get their own variable.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      DB_URL: postgres://shop:Hq4zLm82TxB@db.example.org/shop
      QUEUE_URL: amqp://shop:Vn7cRd35KwP@queue.example.org
      API_TOKEN: Tz8wQe61JsYk
  worker:
    image: example/worker:1.4
    environment:
      API_TOKEN: Bc5nUa93GhDm
END
run check --format json
holds 'len({it["help"] for it in errors}) == len(errors) == 4'
says DB_URL_PASSWORD; says WORKER_API_TOKEN
