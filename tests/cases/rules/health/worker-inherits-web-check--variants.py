"""A worker is reported by the stage that is built, and only if nothing in its container can answer the image's check."""
from mocks import put
from variants import findings_of

STACK = """
services:
  worker:
    image: registry.example.org/shop:1.4
    build: {context: ., target: web}
    command: php artisan queue:work
"""
DOCKERFILE = """
FROM php:8.4-apache AS plain
WORKDIR /srv
COPY . .
FROM plain AS web
HEALTHCHECK CMD curl -f http://localhost/up || exit 1
CMD ["apache2-foreground"]
"""


def is_reported(*replacements: str, dockerfile: str = DOCKERFILE) -> bool:
    put("Dockerfile", dockerfile)
    return bool(findings_of("worker-inherits-healthcheck", STACK, *replacements))


WORKER = "php artisan queue:work"
for command in (WORKER, "php artisan horizon", "bundle exec sidekiq", "sh -c 'sleep 5 && celery -A shop beat'"):
    assert is_reported(WORKER, command), command
for command in ("php artisan serve", "celery -A worker flower", f"sh -c 'apache2-foreground & {WORKER}'", f"{WORKER} --once"):
    assert not is_reported(WORKER, command), command

assert not is_reported("target: web", "target: plain")
assert not is_reported("    command", "    healthcheck: {disable: true}\n    command")
assert not is_reported(dockerfile=DOCKERFILE.replace("exit 1", "pgrep php"))
assert not is_reported(dockerfile=DOCKERFILE.replace("curl -f http://localhost/up", "php artisan about"))
assert not is_reported(dockerfile=DOCKERFILE.replace("php:8.4-apache", "example/supervised-php:8"))

with_entrypoint = DOCKERFILE + 'ENTRYPOINT ["./start.sh"]\n'
assert not is_reported(dockerfile=with_entrypoint), "the script is not in the repository"
put("start.sh", '#!/bin/sh\nphp artisan migrate 2>&1 && exec "$@"\n')
assert is_reported(dockerfile=with_entrypoint)
put("start.sh", '#!/bin/sh\napache2-foreground &\nexec "$@"\n')
assert not is_reported(dockerfile=with_entrypoint)
for call in (". /srv/server.env", "./bin/serve", "sh serve", 'for file in /hooks/*; do "$file"; done'):
    put("start.sh", f'#!/bin/sh\n{call}\nexec "$@"\n')
    assert not is_reported(dockerfile=with_entrypoint), call
put("start.sh", '#!/bin/sh\nset -e\n. /venv/bin/activate\n./manage.py migrate\nexec gosu app "$@"\n')
assert is_reported(dockerfile=with_entrypoint)

assert is_reported(WORKER, WORKER + " --queue=${QUEUE}")
assert not is_reported(WORKER, WORKER + " ${OPTIONS}")
assert not is_reported(WORKER, "sh -c '${PREPARE}; " + WORKER + "'")
assert not is_reported(dockerfile=DOCKERFILE.replace(" || exit 1", "; true"))

# A check in the stage that has the worker's command was written for that worker.
own_stage = DOCKERFILE.replace('["apache2-foreground"]', WORKER)
for text in (own_stage, own_stage.replace(f"CMD {WORKER}", f"ENTRYPOINT {WORKER}"), own_stage.replace("AS web", "AS jobs") + "FROM jobs AS web"):
    assert not is_reported(f"    command: {WORKER}\n", "", dockerfile=text), text

# Dramatiq answers any path on the port of its metrics.
assert is_reported(WORKER, "dramatiq shop")
assert not is_reported(WORKER, "dramatiq shop", dockerfile=DOCKERFILE.replace("localhost", "localhost:9191"))
assert not is_reported(WORKER, "dramatiq shop\n    environment: {dramatiq_prom_port: 80}")

# An `ENTRYPOINT` drops the `CMD` of an earlier stage, but not that of its own.
put("start.sh", '#!/bin/sh\nexec "$@"\n')
of_worker = DOCKERFILE.replace("AS web", "AS base") + f"FROM base AS web\nCMD {WORKER}\n"
entrypoint = 'ENTRYPOINT ["./start.sh"]\n'
assert is_reported(f"    command: {WORKER}\n", "", dockerfile=of_worker + entrypoint)
assert not is_reported(f"    command: {WORKER}\n", "", dockerfile=of_worker.replace("AS web", "AS jobs") + "FROM jobs AS web\n" + entrypoint)
