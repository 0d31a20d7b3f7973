# The second block for passwords in variables does not take the place of the only warning.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    command: [serve, --password, Jp6-sfA27wMq]
    healthcheck: {test: "redis-cli -a Kx9-vTq27LmW ping"}
    labels: {backup.password: Hn3-xcB82pLd}
    environment:
      SMTP_PASSWORD: Zt5-wqK69fNs
      DB_URL: postgres://shop:Vq7-mzT41kRw@db.example.org/shop
      API_TOKEN: ${API_TOKEN:-Zk4pW9sQ2mXv7LcT3b}
  db:
    image: mariadb:11.4
    environment: {MARIADB_RANDOM_ROOT_PASSWORD: "1"}
END
run check; exits 1
[ "$(grep -c '^error: ' <<< "$out")" = 6 ] || fail "the six kinds of passwords do not have a block each"
says 'rule: data-outside-volume'
