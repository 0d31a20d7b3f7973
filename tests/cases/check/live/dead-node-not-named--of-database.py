"""A release crashes because the database of another stack went down with a node. `watch` must name that node too."""
from incidents import FIXED, GOOD, NO_NODE, database, deployed, lose_node, stack, with_digest
from mocks import run
from releases import crash_loop, past_task, release

NETWORK = "networks: {back: {external: true}}\n"
till = f"image: '{GOOD}', environment: {{DB_HOST: data_db}}, networks: [back], deploy: {{replicas: 2}}"
engine = deployed(stack(till=till) + NETWORK)
engine.deploy(stack(db=database(more="networks: [back]")) + NETWORK, "data", running=False)
lose_node(engine, "cedar", "data_db")
past_task(engine, "data_db", "pending", 30, 30, node=None, error=NO_NODE)
past_task(engine, "shop_till", "running", 3000, 2990)
release(engine, "shop_till", with_digest(FIXED), "paused")
crash_loop(engine, "shop_till", slot=2)
run("watch shop").exits(1).says("The node cedar is down, and had tasks of data_db")
