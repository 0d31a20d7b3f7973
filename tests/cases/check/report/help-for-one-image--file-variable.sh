# Grafana's help does not pass for that of other images. `--show problems` has each help, and no suggestions.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  charts:
    image: grafana/grafana:12.1.0
    environment: {GF_SECURITY_ADMIN_PASSWORD: Hq4-zLm82TxB}
  web:
    image: example/web:1.4
    environment: {MAIL_PASSWORD: Vq7mZ2xLp9Rt}
END
run check; says PASSWORD__FILE; says 'use a Docker secret'
run check --show problems; says PASSWORD__FILE; says 'use a Docker secret'; lacks 'info:'
