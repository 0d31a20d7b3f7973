# A backslash in a folded string makes ` -c` an operand, which is not the name of the stack.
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
sed -i 's/--prune/& \\/' .gitlab-ci.yml
run check --format json
holds '{it["name"] for it in report["stacks"]} == {"shop-east", "shop-west"}'
