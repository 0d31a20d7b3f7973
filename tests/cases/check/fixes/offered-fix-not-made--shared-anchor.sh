# The fix would change another service through the anchor.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-deploy: &deploy {update_config: {order: start-first}}
services:
  edge: {image: 'nginx:1.27', ports: [{target: 80, published: 80, mode: host}], deploy: *deploy}
  api: {image: 'example/api:1.0', deploy: *deploy}
END
run check; says 'stop-first'; says 'anchor'; lacks '--fix'
