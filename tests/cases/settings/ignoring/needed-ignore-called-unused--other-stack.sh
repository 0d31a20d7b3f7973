# Staging needs the comment in the shared file, so a check of production alone must not ask for its removal.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:latest  # swarm-plan: ignore[image-latest-tag] Staging follows the newest build
END
put prod.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy-prod.sh <<< 'docker stack deploy -c stack.yml -c prod.yml prod'
put deploy-staging.sh <<< 'docker stack deploy -c stack.yml staging'
run check --fail-on warning
exits 0
run check prod --fail-on warning
lacks 'unused-ignore'
exits 0
run check prod --fix; verdict ✓
grep -q 'swarm-plan: ignore' stack.yml || fail 'the comment is gone'

# The same goes for the change after which production no longer needs it.
sed -i 's/image: .*/user: shop/' prod.yml
commit
sed -i 's|user: shop|image: example/web:1.4|' prod.yml
run diff HEAD; verdict ✓
sed -i s/web:latest/web:1.5/ stack.yml
run diff HEAD; says unused-ignore
