"""Swarm has replaced the task of a dead worker, so there is no finding. `check --live` still names the node, as `plan` does."""
from incidents import GOOD, deployed, lose_node, stack
from mocks import run
from releases import past_task

engine = deployed(stack(till=f"image: '{GOOD}'"))
past_task(engine, "shop_till", "running", 60, 55)
run("check --live shop").exits(0).lacks("is down")
lose_node(engine, "cedar", "shop_till")
run("check --live shop").exits(0).says("The worker cedar is down")
