# The members of Patroni are a primary and its replica, so they never share a step.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  store-1:
    image: example/store:1.0
    environment: {PATRONI_NAME: one}
  store-2:
    image: example/store:1.0
    environment: {PATRONI_NAME: two}
END
run plan -c stack.yml shop --format json
holds 'report["safe_order"] == [["shop_store-1"], ["shop_store-2"]]'
