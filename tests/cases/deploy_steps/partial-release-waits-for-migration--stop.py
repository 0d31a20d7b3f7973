"""A release with a stop offers no plain deploy of some services, which would run past that stop."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, running, tasks_of

OTHERS = """  sitemap:
    image: example/sitemap:2.0
    deploy: {mode: replicated-job, restart_policy: {condition: none}}
  site:
    image: example/site:3.0
volumes: {data"""
OLD, NEW = (it.replace("volumes: {data", OTHERS) for it in (STACK, MOVED))
put("stack.yml", OLD)
commit()
engine = running(OLD)
engine.set_state(tasks_of(engine, "shop_sitemap")[0], "failed", "shutdown")
put("stack.yml", OLD.replace("site:3.0", "site:3.1"))
run(JOB).says("--only site")
put("stack.yml", NEW.replace("site:3.0", "site:3.1"))
run(JOB).says("shop_sitemap").lacks("--only")
