# A script that deploys nothing can still create the shared network. One that only a single node has is not shared.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put setup.sh <<'END'
docker network create --driver overlay edge
docker network create inner
END
printf 'services:\n  web:\n    image: example/web:1.4\n    networks: [edge, inner]\n' > stack.yml
run check --fix --unsafe-fixes
run specs shop; says '"shop_inner"'; says '"edge"'; lacks '"shop_edge"'
