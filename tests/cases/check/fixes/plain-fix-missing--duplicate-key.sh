# A repeated key is removed only if it has the same value.
. "$LIB/lib.sh"
put stack.yml <<'END'
x-logging: &logging {driver: local}
services:
  web:
    image: example/web:1.4
    logging: *logging
    dns:
    - 10.0.0.2
    labels: {team: shop, team: shop, tier: a, tier: ab}
    image: "example/web:1.4"
    logging: *logging
    dns:
    - 10.0.0.2
    # The fallback
    dns:
    - 10.0.0.2

    - 10.0.0.3
END
run check --fix stack.yml; exits 1
diff - stack.yml <<'END' || fail 'wrong result'
x-logging: &logging {driver: local}
services:
  web:
    image: example/web:1.4
    logging: *logging
    dns:
    - 10.0.0.2
    labels: {team: shop, tier: a, tier: ab}
    # The fallback
    dns:
    - 10.0.0.2

    - 10.0.0.3
END
