# Grafana reads `__FILE`, unlike the two databases. Its line under `also:` says so, and `--show problems` has its help.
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
run check --select secret-in-environment; says 'POSTGRES_PASSWORD_FILE'; says 'image supports GF_SECURITY_ADMIN_PASSWORD__FILE'
run check --select secret-in-environment --show problems; says 'with .GF_SECURITY_ADMIN_PASSWORD__FILE: '
