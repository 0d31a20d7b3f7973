"""Staging and production deploy one stack file under one name. The command that releases only the other services works as it is
printed, with the values of production."""
import re

from mocks import commit, put, run
from release_script import LIVE, running, shell, tasks_of

STACK = """
services:
  sitemap:
    image: example/sitemap:2.0
    deploy: {mode: replicated-job, restart_policy: {condition: none}}
  site:
    image: example/site:3.0
    environment: {TITLE: "${TITLE}"}
"""
for name in ("staging", "production"):
    put(f"{name}.env", f"TITLE=shop-{name}\n")
    put(f"deploy-{name}.sh", f"set -a\n. ./{name}.env\nset +a\ndocker --context {name} stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("3.0", "3.1"))
commit()
engine = running(STACK.replace("${TITLE}", "shop-production"), context="production")
engine.set_state(tasks_of(engine, "shop_sitemap")[0], "failed", "shutdown")
answer = run(f"{LIVE} --new --fail-on warning --context production shop").exits(0, 1)
offer = re.search(r"swarm-plan config [^|`]*--only site\b[^|`]*", " ".join(answer.output.split()))
answer.expect(offer, "does not offer to release the site")
exported = {"TITLE": "shop-production"} if re.search(r"export\s+`?TITLE", answer.output) else {}
shell(offer[0], **exported).exits(0).says(r"example/site:3\.1").says("shop-production")
