# A variable in an option doesn't make the worker listen.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'FROM python:3.13\nHEALTHCHECK CMD curl -f http://localhost:8000/up\nCMD ["gunicorn", "shop.wsgi"]\n' > Dockerfile
put stack.yml <<'END'
services:
  worker:
    image: registry.example.org/shop:1.4
    build: .
    command: celery -A shop worker --loglevel ${LEVEL}
END
run check
says worker-inherits-healthcheck
