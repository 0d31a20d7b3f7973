"""The lock of a database also holds back its callers in the script of another stack, until it is removed."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, LIVE, let_pass, release, remove_config, running, scale

REPORTS = """
services:
  export:
    image: example/export:1.0
    environment: {DB_HOST: shop_db}
networks:
  default: {name: shop_default, external: true}
"""
put("reports.yml", REPORTS)
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
engine.deploy(REPORTS, "reports")
scale(engine, "shop_api", 0)
scale(engine, "reports_export", 0)
let_pass(engine, hours=0.2)
put("stack.yml", MOVED)
commit()
run(JOB.replace("--fail-on warning", "")).exits(0)
lock = release(swarm=engine).exits(3).lock

put("reports.yml", REPORTS.replace("1.0", "1.1"))
commit()
OTHER = f"{LIVE} --script release.sh -c reports.yml reports"
run(OTHER).exits(0)
release(swarm=engine).changes_nothing().exits(3).says(r"shop_db")
remove_config(engine, lock)
run(OTHER).exits(0)
release(swarm=engine).deploys_in_order("export").exits(0)
