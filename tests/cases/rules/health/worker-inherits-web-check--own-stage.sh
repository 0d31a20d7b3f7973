# The worker's stage replaces the command of the web stage, but keeps its health check.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put Dockerfile <<'END'
FROM python:3.13 AS web
HEALTHCHECK CMD curl -f http://localhost:8000/up || exit 1
CMD ["gunicorn", "shop.wsgi"]
FROM web AS worker
CMD ["celery", "-A", "shop", "worker"]
END
put stack.yml <<'END'
services:
  worker:
    image: registry.example.org/worker:1.4
    build: {context: ., target: worker}
END
run check
says worker-inherits-healthcheck
