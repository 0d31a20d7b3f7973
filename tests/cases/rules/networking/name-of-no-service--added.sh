# The change that adds the host gets a warning. A removed service is one finding, and a character set is no host.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  till: {image: 'example/till:1.0', command: [--character-set-server=utf8mb4], environment: {STOCK_URL: 'http://store:80'}}
  store: {image: 'example/store:1.0'}
END
commit
run check --show all; lacks 'unknown-host'
sed -i 's,//store,//catalog,' stack.yml
run check --format json; holds 'not warnings'
run check --new --format json; holds '[it["rule"] for it in warnings] == ["unknown-host"]'
git checkout -q stack.yml; sed -i '/^  store/d' stack.yml
run check --new; says 'store'; lacks 'unknown-host'
run diff HEAD; says 'store'; lacks 'unknown-host'
sed -i '2i\  # swarm-plan: ignore[called-service-removed] it retries' stack.yml
run check --new; lacks 'unknown-host'
run diff HEAD; lacks 'unknown-host'
