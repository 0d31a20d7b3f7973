# Docker does not look up an unused secret. The hook has the same sentence as `diff`.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit
put deploy.sh <<'END'
docker network create -d overlay edge || true
export MANAGER=$(hostname)
export REGION=$(echo "$1" | tr a-z A-Z)
docker stack deploy -c stack.yml shop
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {MANAGER: "${MANAGER}", REGION: "${REGION}"}
    networks: [edge]
networks: {edge: {external: true}}
secrets: {spare: {external: true}}
END
run diff HEAD; says 'The deploy now needs the variable REGION\.'
hook stack.yml deploy.sh; says 'The deploy now needs the variable REGION\.'
