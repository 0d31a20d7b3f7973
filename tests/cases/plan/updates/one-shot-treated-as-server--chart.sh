# A migration is never down, so it has no bar, and no forecast of a crash.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
  migrate:
    image: example/tool:1.0
    command: python manage.py migrate
    deploy: {restart_policy: {condition: none}}
END
for format in human markdown; do
    run plan -c stack.yml shop --show updates --format "$format"
    says 'shop_web 1st'
    lacks 'shop.?_migrate(:| 1st)'
done
