# `--port` moves the data port, so the usual one is closed.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  cache:
    image: redis:7.4
    command: redis-server --port 6380
    ports:
      - 6380:6380
      - 6379:6379
  orders:
    image: mongo:8.0
    command: --port=27020
    ports:
      - 27020:27020
END
run check stack.yml --select database-without-password --format json
holds 'sorted(it["range"]["start"]["line"] for it in errors) == [6, 12]'

sed -i 's/--port 6380/--port 0 --tls-port 6379 --requirepass ${WORD}/' stack.yml
run check stack.yml --select database-port-published --show info; says 'can connect to Redis'
