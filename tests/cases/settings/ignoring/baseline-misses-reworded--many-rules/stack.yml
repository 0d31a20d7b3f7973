services:
  proxy:
    image: traefik:v3.3
    command:
      - --providers.swarm
      - --providers.file.filename=/routes.yml
      - --entrypoints.web.address=:80
      - --entrypoints.websecure.address=:443
      - --api.insecure
    ports: ["80:80", "443:443", "8080:8080"]
    configs: [{source: routes, target: /routes.yml}]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD]
    ports: ["5432:5432"]
    volumes: [data:/var/lib/postgresql/data]
    deploy:
      update_config: {order: start-first}
      resources: {limits: {memory: 64M}, reservations: {memory: 128M}}
  metrics:
    image: prom/prometheus
    container_name: metrics
    deploy:
      restart_policy: {max_attempts: 3}
      labels:
        - traefik.http.routers.metrics.rule=Host(`metrics.example.org`)
        - traefik.http.routers.metrics.entrypoints=https
        - traefik.http.services.metrics.loadbalancer.server.port=9090
configs:
  routes: {file: routes.yml}
volumes:
  data:
