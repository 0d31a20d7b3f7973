# Grafana reads `__FILE`, so it does not share the block of two databases that read `_FILE`.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17.2
    environment: {POSTGRES_PASSWORD: Hq4-zLm82TxB}
  orders:
    image: mariadb:11.4
    environment: {MARIADB_ROOT_PASSWORD: Rt5-kQp93WxN}
  charts:
    image: grafana/grafana:12.1.0
    environment: {GF_SECURITY_ADMIN_PASSWORD: Vb7-nTe41MqZ}
END
run check --select secret-in-environment; says 'POSTGRES_PASSWORD_FILE'; says 'GF_SECURITY_ADMIN_PASSWORD__FILE'
[ "$(grep -c 'rule: secret-in-environment' <<< "$out")" = 2 ] || fail "two edits do not have two blocks"
