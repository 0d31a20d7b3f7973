# Another deploy can set the tag to `latest`, so the comment stays.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  # swarm-plan: ignore[image-latest-tag] Staging follows the newest build
  web:
    image: example/web:${TAG:-1.4}
    environment: {LEVEL: "${LEVEL:-info}"}
END
run check; verdict ✓
TAG=1.5 run check --fix; verdict ✓

# No value of the other variable can make it necessary.
sed -i 's/web:\$.*/web:1.4/' stack.yml
run check; says unused-ignore
