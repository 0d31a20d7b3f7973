"""The dead node was removed from the swarm. No advice may move the database without saying where its data stays."""
from incidents import GATE, NO_NODE, database, deployed, lose_node, stack
from mocks import put, run
from releases import past_task

engine = deployed(stack(db=database("node.hostname == cedar")))
lose_node(engine, "cedar", "shop_db")
past_task(engine, "shop_db", "pending", 30, 30, node=None, error=NO_NODE)
engine.nodes.remove(engine.node("cedar"))
run("check --live shop").says("correct the constraint").says("would start empty on another")

put("stack.yml", stack(db=database("node.hostname == birch")))
run(GATE).exits(1).says("which has left the swarm").says("restore a backup").lacks("copy the volume")
