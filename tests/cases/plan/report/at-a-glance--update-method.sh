# The commonest update method is stated once, and the rows keep what differs. Long names leave the last column its room.
. "$LIB/costs.sh"
put stack.yml <<'END'
services:
  api: {image: example/api:1, deploy: {replicas: 2}}
  cache: {image: example/cache:1}
END
run plan; line 'Each service updates stop-first, 1 task at a time\.'; once stop-first
says '1 of 2 stays up \(takes [0-9]+s\)'

echo '  web: {image: example/web:1, deploy: {replicas: 6, update_config: {parallelism: 2, order: start-first}}}' >> stack.yml
run plan; line 'Each service updates stop-first, 1 task at a time, unless noted\.'; says '2 at a time, start-first, takes'

sed -i 's/replicas: 2/replicas: 4, update_config: {parallelism: 2, order: start-first}/' stack.yml
run plan; says 'updates start-first, 2 tasks at a time, unless noted'; line 'cache .*down for [0-9]+s \(stop-first\)'

echo '  a-service-with-a-name-that-takes-most-of-the-whole-line: {image: example/api:1}' >> stack.yml
COLUMNS=80 run plan; line '.{1,58}ROLLING UPDATE'; line 'SERVICE +TASKS +NODES +ROLLING UPDATE'
