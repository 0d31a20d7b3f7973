"""A global database that its constraint keeps on one node loses its data like a replicated one."""
from incidents import GATE, database, deployed, lose_node, stack
from mocks import put, run

engine = deployed(stack(db=database(size="mode: global")))
lose_node(engine, "cedar", "shop_db", slot=0)
put("stack.yml", stack(db=database("node.hostname == birch", "mode: global")))
run(GATE).exits(1).says("stays on `cedar`, which is down")
