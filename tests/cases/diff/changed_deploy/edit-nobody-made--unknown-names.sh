# If the names of stacks become unknown, each is still compared with the stack of its own job.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {ZONE: "${ZONE}"}
END
put .gitlab-ci.yml <<'END'
.deploy:
  script:
    - >
      docker stack deploy --prune
      -c stack.yml $NAME
west:
  extends: .deploy
  variables: {NAME: shop-west, ZONE: west}
east:
  extends: .deploy
  variables: {NAME: shop-east, ZONE: east}
END
commit
sed -i 's/$NAME/$(pick-name)/' .gitlab-ci.yml
sed -i 's/1.4/1.5/' stack.yml
run diff HEAD; says '1.4 → 1.5'; lacks 'ZONE='
