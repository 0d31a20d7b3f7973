# Commits a wiki with five services, behind a global Traefik on two of three nodes.
. "$LIB/lib.sh"
export COLUMNS=80
put deploy.sh <<'END'
set -eu
set -a; . ./prod.env; set +a
docker stack deploy -c proxy.yml proxy
docker stack deploy -c stack.yml wiki
END
put prod.env <<'END'
DOMAIN=wiki.example.org
PG=16
END
put site.conf <<'END'
a
END
put nodes.yml <<'END'
nodes: {m1: {role: manager}, m2: {role: manager}, w1: {labels: {db: "yes"}}}
END
put proxy.yml <<'END'
services:
  traefik:
    image: traefik:v3.6.1
    command: [--providers.swarm, --providers.swarm.exposedbydefault=false, --providers.swarm.network=edge, --entrypoints.web.address=:80]
    ports: [{target: 80, published: 80, mode: host}]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    networks: [edge]
    deploy: {mode: global, placement: {constraints: [node.role == manager]}}
networks: {edge: {name: edge}}
END
put stack.yml <<'END'
services:
  web:
    image: nginx:1.28
    networks: [edge, default]
    environment: {API: "http://api:8000"}
    configs: [{source: site, target: /etc/site.conf}]
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - team=docs
        - traefik.http.routers.wiki.rule=Host(`${DOMAIN}`)
        - traefik.http.services.wiki.loadbalancer.server.port=80
  api:
    image: example/api:1.0
    environment: {DB_HOST: db, REDIS_URL: "redis://cache:6379"}
    healthcheck: {test: [CMD, "true"], interval: 10s}
    deploy: {replicas: 3}
  cache: {image: "redis:7.2"}
  agent: {image: "example/agent:1", deploy: {mode: global}}
  db:
    image: postgres:${PG}
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/pw}
    secrets: [pw]
    volumes: [data:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [node.labels.db == yes]}}
networks: {edge: {external: true}}
volumes: {data: {}}
secrets: {pw: {external: true}}
configs: {site: {file: site.conf}}
END
commit
