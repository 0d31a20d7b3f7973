# The rules of `check` tell a job from a server, and what works only under Compose.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  migrate:
    image: example/api:1.0
    command: [python, manage.py, migrate]
  again:
    image: example/api:1.0
    command: [python, manage.py, migrate]
    restart: always
END
converts 0
sends migrate "'ReplicatedJob' in spec['Mode']"
sends again "'Replicated' in spec['Mode'] and task['RestartPolicy']['Condition'] == 'any'"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    healthcheck: {test: [CMD, curl, -f, "http://web:8000/"]}
    labels: ["traefik.enable=true", "traefik.http.routers.web.rule=Host(`example.org`)"]
    networks: [lan]
networks:
  lan: {driver: macvlan}
END
converts 1 --force --format json
holds "sorted((it['key'], it['range']['start']['line']) for it in warnings) == [('networks.lan.driver', 8), ('services.web.healthcheck', 4), ('services.web.labels', 5)]"
has '# DECIDE: `check` reports `healthcheck-misread`'
