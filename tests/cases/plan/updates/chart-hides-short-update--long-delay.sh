# Beside an update of hours, the tasks of `web` must still be seen to stop one after the other.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    deploy: {replicas: 2, update_config: {delay: 2h}}
  web:
    image: example/web:1.0
    deploy: {replicas: 2}
END
run plan -c stack.yml shop --show updates
says 'shop_web 1st [^ ]+ 2nd (░){10,}×'
