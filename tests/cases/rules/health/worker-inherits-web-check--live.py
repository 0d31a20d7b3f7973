"""The deploy job stops a change that removes a worker's own check, and passes another edit of a worker that has none."""
from mocks import Engine, put, run

JOB = "diff --live --new --fail-on warning --images=false -s shop"
WORKER = """
services:
  worker:
    image: registry.example.org/shop:1.4
    build: .
    command: celery -A shop worker
"""
put("Dockerfile", """
FROM python:3.13
HEALTHCHECK CMD curl -f http://localhost:8000/up || exit 1
CMD ["gunicorn", "shop.wsgi"]
""")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")

Engine().deploy(WORKER + "    healthcheck: {test: celery -A shop inspect ping}\n", "shop")
put("stack.yml", WORKER)
run(JOB).exits(1).says("worker-inherits-healthcheck")

Engine().deploy(WORKER, "shop")
put("stack.yml", WORKER + "    environment: {TZ: UTC}\n")
run(JOB).exits(0)
