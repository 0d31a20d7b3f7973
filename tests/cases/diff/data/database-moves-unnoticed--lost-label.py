"""No node has the label any longer. The advice to correct the constraint must name the node that has the data."""
from incidents import NO_NODE, database, deployed, stack
from mocks import run
from releases import past_task

engine = deployed(stack(db=database()))
past_task(engine, "shop_db", "rejected", 3000, 60, node="cedar", error="assigned node no longer meets constraints")
past_task(engine, "shop_db", "pending", 60, 60, node=None, error=NO_NODE)
run("check --live shop").says("Its data is on `cedar`")
