"""For a well-known image, only its own variables move its port."""
from edits import diff_of, web

for image, port, variable in (
    ("vaultwarden/server:1.34.1", 80, "ROCKET_PORT"),
    ("ghcr.io/open-webui/open-webui:v0.6.5", 8080, "PORT"),
    ("louislam/uptime-kuma:1", 3001, "UPTIME_KUMA_PORT"),
    ("quay.io/keycloak/keycloak:26.3", 8080, "KC_HTTP_PORT"),
    ("mariadb:11", 3306, "MYSQL_TCP_PORT"),
    ("ghost:5", 2368, "server__port"),
    ("gitea/gitea:1.24", 3000, "GITEA__server__HTTP_PORT"),
    ("lscr.io/linuxserver/sonarr:4.0.15", 8989, "SONARR__SERVER__PORT"),
):
    stack = web(f'ports: ["81:{port}"]', "environment: {TZ: UTC}", image=image)
    diff_of(stack, "TZ: UTC", f"{variable}: 4000").says(f"from port {port} to 4000")
    diff_of(stack, "TZ: UTC", f"{variable}: 4000", f"81:{port}", "81:4000").lacks("image-port-not-exposed")

for image, port, variable in (("mysql:8.4", 3306, "MYSQL_PORT"), ("redis:8", 6379, "REDIS_PORT"), ("nginx:1.28", 80, "PORT")):
    stack = web(f'ports: ["81:{port}"]', "environment: {TZ: UTC}", image=image)
    diff_of(stack, "TZ: UTC", f"{variable}: 4000").lacks("image-port-not-exposed")
    diff_of(stack, "TZ: UTC", f"{variable}: 4000", f"81:{port}", "81:4000").says("image-port-not-exposed")

POSTGRES = web('ports: ["81:5432"]', "command: postgres", "environment: {TZ: UTC}", image="postgres:17")
diff_of(POSTGRES, "command: postgres", "command: postgres -c port=5433").says("from port 5432 to 5433")
diff_of(POSTGRES, "TZ: UTC", "POSTGRES_PORT: 5433", "81:5432", "81:5433").says("ignores `POSTGRES_PORT`.*`PGPORT`")

# A shell can pass any variable on.
REDIS = web('ports: ["81:6379"]', "environment: {REDIS_PORT: 6379}", "command: sh -c 'redis-server --port $$REDIS_PORT'", image="redis:8")
diff_of(REDIS, "6379", "6380").says("web will").lacks("image-port-not-exposed")
