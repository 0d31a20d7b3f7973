"""Swarm keeps five tasks. In a full list, the oldest one may be from a short stay on the wrong node, which a revert has ended.
So the report sends the database back to that node only if the list is complete, or the database has just left it."""
from incidents import database, deployed, stack
from mocks import run
from releases import past_task

MOVED = "has moved to `birch` without its data"

for nodes, has_moved in (
    ("cedar birch", True),
    ("cedar birch birch birch", True),
    ("cedar cedar cedar cedar birch", True),
    ("cedar birch birch birch birch", False),
    ("cedar cedar cedar birch birch", False),
    ("birch cedar birch", False),
):
    engine = deployed(stack(db=database()) + f"# {nodes}\n")
    engine.node("cedar")["Spec"]["Labels"].pop("store", None)
    engine.node("birch")["Spec"]["Labels"]["store"] = "main"
    engine.tasks[:] = [it for it in engine.tasks if it["ServiceID"] != engine.service("shop_db")["ID"]]
    for age, node in reversed(list(enumerate(reversed(nodes.split())))):
        task = past_task(engine, "shop_db", "shutdown" if age else "running", (age + 1) * 9000, age * 9000 + 8000, node=node)
        task["Status"]["ContainerStatus"] = {"ContainerID": task["ID"], "PID": 0, "ExitCode": 0}

    report = run("check --live shop").says("stack.yml")
    if has_moved:
        report.says(MOVED)
    else:
        report.lacks(MOVED)
