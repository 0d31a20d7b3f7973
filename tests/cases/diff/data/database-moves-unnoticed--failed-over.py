"""Swarm has replaced the task of a dead node. Both are listed as running, so only their times tell which came first."""
from incidents import GATE, database, deployed, lose_node, stack
from mocks import run
from releases import past_task

for dead, other in (("cedar", "birch"), ("birch", "cedar")):
    engine = deployed(stack(db=database()) + f"# {dead}\n")
    lose_node(engine, dead, "shop_db")
    engine.node(other)["Spec"]["Labels"]["store"] = "main"
    past_task(engine, "shop_db", "running", 60, 55, node=other)
    run("check --live shop").says(f"has moved to `{other}` without its data.*from `{dead}`, which is down")
    run(GATE).exits(0)
