"""Data that was in the container is gone after the move, so no revert is offered. A server that migrates first is a writer."""
from migrating_shop import STACK
from mocks import commit, put
from release_script import job, running, scale

NEW = STACK.replace("  api:\n", """  web:
    image: example/web:1.0
    environment: {API_URL: "http://api:8000"}
  api:
    entrypoint: [./run-migrations.sh]
    command: [node, index.js]
""")
OLD = NEW.replace("    volumes:\n      - data:/var/lib/postgresql/data\n", "").replace("volumes: {data: {}}\n", "")
put(".gitignore", "release.sh\n")
put("stack.yml", OLD)
commit()
engine = running(OLD)
put("stack.yml", NEW.replace("      - data:", "      # swarm-plan: ignore[data-left-behind] Restored\n      - data:"))
commit()
job(engine).exits(3).says("shop_api=0")
scale(engine, "shop_api", 0)
job(engine).exits(3).says("restore the data").lacks("revert")
