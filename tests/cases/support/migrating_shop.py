"""A stack with a database, its migration and a writer, and the commit that upgrades the database on a new volume."""
STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - data:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == alder]}}
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
    deploy: {replicas: 2}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
ACCEPTED = "      # swarm-plan: ignore[data-left-behind: data] Dump and restore\n      - data-17:"
MOVED = STACK.replace("16.8", "17.4").replace("      - data:", ACCEPTED).replace("{data: {}", "{data-17: {}")
MOVED = MOVED.replace("app:1.4", "app:1.5")
