"""A port is closed only if all ports of the image are known, and no config that was not read can open another."""
from edits import diff_of, web

RULE = "image-port-not-exposed"


def moves(image: str, old: int, new: int, *settings: str, warns: bool) -> None:
    result = diff_of(web(f'ports: ["81:{old}"]', *settings, image=image), f"81:{old}", f"81:{new}")
    if warns:
        result.says(RULE)
    else:
        result.says("web will").lacks(RULE)


moves("rabbitmq:4", 5672, 15692, warns=False)
moves("rabbitmq:4", 5672, 5673, warns=True)
moves("rabbitmq:4", 5672, 1883, "volumes: ['/srv/plugins:/etc/rabbitmq/enabled_plugins']", warns=False)
moves("zookeeper:3.9", 2181, 8080, warns=False)
moves("zookeeper:3.9", 2181, 2182, warns=True)
moves("quay.io/keycloak/keycloak:26.3", 8080, 9000, warns=False)
moves("quay.io/keycloak/keycloak:26.3", 8080, 80, warns=True)
moves("pihole/pihole:2025.08.0", 80, 8080, warns=True)
moves("jenkins/jenkins:lts", 8080, 50000, warns=False)
moves("nginx:1.28", 80, 443, "volumes: ['/srv/sites:/etc/nginx/conf.d']", warns=False)
moves("nginx:1.28", 80, 443, "volumes: ['/srv/pages:/usr/share/nginx/html']", warns=True)
moves("redis:8", 6379, 16379, "command: [--cluster-enabled, 'yes']", warns=False)
moves("redis:8", 6379, 6380, "command: /conf/redis.conf", "volumes: ['/srv/conf:/conf']", warns=False)
moves("postgres:17", 5432, 5433, "entrypoint: /start.sh", warns=False)
moves("postgres:17", 5432, 5433, "volumes: ['/srv/backups:/backups']", warns=True)

# The health check of an unknown image moves the application only together with another use.
LABEL = "deploy: {labels: [traefik.http.services.web.loadbalancer.server.port=8080]}"
APP = web("healthcheck: {test: 'curl -f http://localhost:8080/'}", 'ports: ["80:8080"]', LABEL)
diff_of(APP, "localhost:8080", "localhost:9000").says("web will").lacks(RULE)
diff_of(APP, "localhost:8080", "localhost:9000", "80:8080", "80:9000").says("Traefik still uses 8080")
