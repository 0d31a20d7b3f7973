"""Scaling a service to 0 affects its callers only if it has a task that works."""
from incidents import GATE, GOOD, deployed, stack
from mocks import put, run
from releases import crash_loop, past_task

STACK = stack(till=f"image: '{GOOD}', deploy: {{replicas: 1}}",
              front=f"image: '{GOOD}', environment: {{TILL_URL: 'http://till:8000'}}")
for works in (True, False):
    engine = deployed(STACK + f"# {works}\n")
    past_task(engine, "shop_front", "running", 3000, 2990)
    if works:
        past_task(engine, "shop_till", "running", 3000, 2990)
    else:
        crash_loop(engine, "shop_till")
    put("stack.yml", STACK.replace("replicas: 1", "replicas: 0"))
    report = run(GATE).says("till will stop")
    if works:
        report.says("affects front")
    else:
        report.lacks("affects front")
