"""An agent has a volume on every node, and no task takes the place of the one on a dead node."""
from incidents import FIXED, GATE, GOOD, deployed, lose_node
from mocks import put, run
from releases import past_task

STACK = f"""
services:
  agent: {{image: '{GOOD}', volumes: ['state:/state'], deploy: {{mode: global}}}}
volumes: {{state: {{}}}}
"""
engine = deployed(STACK)
lose_node(engine, "cedar", "shop_agent", slot=0)
for node in ("alder", "birch"):
    past_task(engine, "shop_agent", "running", 3000, 2990, slot=0, node=node)
put("stack.yml", STACK.replace(GOOD, FIXED))
run(GATE).exits(0).says("agent will restart").lacks("without its data")
