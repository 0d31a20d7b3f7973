# The context of a patch ends before a line with a secret, so that Git can apply the patch.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    environment: {API_TOKEN: Vq9tLm2Xw4Zr8Kd3}
    image: example/web:1.4
    container_name: web
    init: true
    labels: {password: Kx7pRn3Zb8Tq2Ws5}
    user: app
END
commit
run check --diff --unsafe-fixes --select key-ignored; says '- container_name'; lacks 'Vq9tLm|Kx7pRn|does not apply'
git apply -p0 <<< "$stdout"
! grep -q container_name stack.yml || fail "the patch did not remove the key"
