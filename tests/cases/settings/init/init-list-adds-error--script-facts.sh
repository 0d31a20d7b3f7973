# `init` keeps discovery on if a script says something that the list cannot.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:${TAG:-1.4}", networks: [edge]}
networks: {edge: {external: true}}
END
commit
for step in 'export TAG=1.5' 'docker network create -d overlay edge' 'export DOCKER_HOST=ssh://alder' 'docker stack rm shop'; do
    printf '%s\ndocker stack deploy --prune -c stack.yml shop\n' "$step" > deploy.sh
    rm -f swarm-plan.toml
    run init; exits 0
    ! grep -E 'discover =|prune' swarm-plan.toml || fail "the list replaces a script with: $step"
    grep -q '^# name = "shop"' swarm-plan.toml || fail "the stack is not listed with: $step"
done
