# The name of a service helps only on a network that both are on.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment: {CACHE_URL: "redis://localhost:6379"}
  cache:
    image: redis:8.2
    networks: [back]
networks: {back: {}}
END
run check stack.yml; says 'with `cache`, and give both a common network'
sed -i 's/\[back\]/[back, default]/' stack.yml
run check stack.yml; says localhost-for-service; lacks 'common network'
