# The check requests the port only in the web role.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put Dockerfile <<'END'
FROM python:3.13
HEALTHCHECK CMD case $ROLE in web) curl -f http://localhost:8000/up;; *) true;; esac
CMD ["gunicorn", "shop.wsgi"]
END
put stack.yml <<'END'
services:
  worker:
    image: registry.example.org/shop:1.4
    build: .
    command: celery -A shop worker
    environment: {ROLE: worker}
END
run check --format json
checked stack.yml
lacks worker-inherits-healthcheck
