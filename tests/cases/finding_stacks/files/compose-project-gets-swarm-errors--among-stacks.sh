# Below `stacks/`, a replicated service is for a swarm even if it has `build`.
. "$LIB/lib.sh"
put stacks/blog/stack.yml <<< 'services: {web: {image: "example/blog:1"}}'
printf 'services:\n  web:\n    build: .\n' | put stacks/shop/docker-compose.yml
commit
run check; exits 0
printf '    deploy:\n      mode: replicated\n      replicas: 4\n      restart: always\n' >> stacks/shop/docker-compose.yml
git add -A
hook stacks/shop/docker-compose.yml; exits 1; says unknown-key
