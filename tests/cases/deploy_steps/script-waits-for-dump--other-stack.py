"""The stack's own writer has stopped, but a service of another stack calls the database too. The script waits for that one."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import LIVE, job, release, running, scale

REPORTS = """
services:
  export:
    image: example/export:1.0
    environment: {DB_HOST: shop_db}
    deploy: {replicas: 3}
networks:
  default: {name: shop_default, external: true}
"""
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
engine.deploy(REPORTS, "reports")
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(f"{LIVE} --script release.sh -c stack.yml shop").exits(0)
release(swarm=engine).changes_nothing().exits(3).says("reports_export=0").says("reports_export=3")
scale(engine, "reports_export", 0)
job(engine).deploys_in_order("db").leaves_out("migrate", "api").exits(3)
