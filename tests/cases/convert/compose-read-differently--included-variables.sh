# An included project has its own `.env`. The outer one wins over it, and does not see it.
. "$LIB/convert.sh"
put compose.yaml <<'END'
include: [a/compose.yaml, {path: b/compose.yaml, env_file: b/live.env}]
services:
  web: {image: "example/web:${TAG:-1}"}
END
echo 'services: {a: {image: "example/a:${TAG}", hostname: "${ZONE}", environment: [TAG, LEVEL]}}' | put a/compose.yaml
echo 'services: {b: {image: "example/b:${TAG}"}}' | put b/compose.yaml
echo ZONE=north > .env
printf 'TAG=2\nZONE=south\nLEVEL=7\n' > a/.env
echo 'TAG=3-${ZONE}' > b/live.env
agrees() {
    exits 0
    holds "[[boxes[it]['Image'] for it in ('web', 'a', 'b')] == ['example/web:1', 'example/a:2', 'example/b:3-north']
        and boxes['a']['Hostname'] == 'north' and boxes['a']['Env'] == ['LEVEL=7', 'TAG=2']
        for boxes in [{name: it['TaskTemplate']['ContainerSpec'] for name, it in report['services'].items()}]] == [True]"
}
converts 1; says 'own variables.*TAG becomes TAG_2'; lacks 'LEVEL becomes'
run convert -- "$SWARM_PLAN" specs -c stack.yml shop; agrees
rm stack.yml
echo "docker compose config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
commit
run specs; agrees
echo TAG=4 > b/live.env
run diff --git HEAD --format json; holds "outcomes['shop_b'] == 'restart' and outcomes.get('shop_a', 'none') == 'none'"
