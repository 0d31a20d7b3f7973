# Other services may call the name in `container_name`, so only the name of the service itself may be removed.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    container_name: web
  store:
    image: example/store:1.0
    container_name: shop-cache
END
run check stack.yml --show all; says 'aliases'
run check stack.yml --show all --fix --unsafe-fixes
grep -q 'container_name: shop-cache' stack.yml || fail 'the fix removed a name that others may call'
! grep -q 'container_name: web' stack.yml || fail 'the fix kept a name that the service has anyway'
