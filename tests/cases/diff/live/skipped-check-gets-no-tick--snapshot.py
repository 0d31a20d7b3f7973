"""A snapshot has only the hashes of old values. A change that might cost a database its data gets `?`, and others get `✓`."""
from mocks import Engine, commit, put, run

STACK = """services:
  db:
    image: postgres:16.8
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
      POSTGRES_USER: shop
      PGDATA: /var/lib/postgresql/data/one
      HBA_PATH: /etc/one.conf
      BASE_PATH: /api
      ENABLE_METADATA: "true"
      TZ: UTC
    volumes: [data:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
"""
Engine().deploy(STACK)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
run("snapshot -o swarm.json").exits(0)

for old, new, symbol, words in (
    ("data/one", "data/two", "?", "without its data"),
    ("      PGDATA: /var/lib/postgresql/data/one\n", "", "?", "without its data"),
    ("      POSTGRES_USER: shop\n", "", "?", "might keep the old value"),
    ("USER: shop", "USER: ann", "!", "1 warning; 1 service will restart with downtime$"),
    ("one.conf", "two.conf", "✓", "db will restart"),
    ("/api", "/api/v2", "✓", "db will restart"),
    ('      ENABLE_METADATA: "true"\n', "", "✓", "db will restart"),
    ("UTC", "CET", "✓", "db will restart"),
):
    put("stack.yml", STACK.replace(old, new))
    run("diff --snapshot swarm.json shop").exits(0).verdict(symbol).says(words)
